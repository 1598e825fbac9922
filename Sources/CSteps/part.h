// The preprocessor embeds the shell files unchanged. As Swift literals they would add seconds to each build.

#include <string.h>

// SwiftPM has no setting for C23, and clang accepts #embed in every C version.
#pragma clang diagnostic ignored "-Wc23-extensions"

struct part {
  const char *name;
  const char *text;
};

static const char *text_of(const char *name, const struct part *parts, size_t count) {
  for (size_t index = 0; index < count; index++) {
    if (!strcmp(parts[index].name, name)) return parts[index].text;
  }
  return NULL;
}
