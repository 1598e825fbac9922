// Stands in for each program that the operator starts, and has runner.py answer the call. A sweep starts it millions of times.
//
// SOCKET is the runner's path, defined on the compiler's command line. A request is the lengths of its three parts, and then the parts:
// the directory and the words, the environment, and the input. Strings end with NUL. A reply is the exit status, the lengths of the output
// and of the errors, and then both.
#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

extern char **environ;

static struct {
  uint32_t lengths[3];
  char bytes[16 << 20];
} message;
static size_t used;

static void add(int part, const char *text) {
  size_t length = strlen(text) + 1;
  if (length > sizeof message.bytes - used) _exit(255);
  memcpy(message.bytes + used, text, length);
  used += length;
  message.lengths[part] += length;
}

static size_t read_all(int stream, char *bytes, size_t limit) {
  size_t length = 0;
  for (ssize_t count; (count = read(stream, bytes + length, limit - length)) > 0;) length += count;
  if (length == limit) _exit(255);
  return length;
}

static void write_all(int stream, const char *bytes, size_t length) {
  for (ssize_t count; length && (count = write(stream, bytes, length)) > 0; length -= count) bytes += count;
}

int main(int count, char **words) {
  char directory[PATH_MAX], *slash = strrchr(words[0], '/'), *program = slash ? slash + 1 : words[0];
  // cluster.sh itself needs the real bash.
  if (!strcmp(program, "bash") && (count < 2 || strcmp(words[1], "-c"))) return execv(BASH, words);
  if (!getcwd(directory, sizeof directory)) return 255;
  // A script may call these in a loop that reads the same input.
  int has_input = strcmp(program, "aws") && strcmp(program, "ssh") && strcmp(program, "terraform");
  add(0, directory);
  add(0, program);
  for (char **word = words + 1; *word; word++) {
    add(0, *word);
    has_input |= !strcmp(*word, "file:///dev/stdin");
  }
  for (char **setting = environ; *setting; setting++) add(1, *setting);
  if (has_input) used += message.lengths[2] = read_all(0, message.bytes + used, sizeof message.bytes - used);

  struct sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = SOCKET};
  int runner = socket(AF_UNIX, SOCK_STREAM, 0);
  if (connect(runner, (struct sockaddr *)&address, sizeof address)) return 255;
  write_all(runner, (char *)&message, sizeof message.lengths + used);
  if (read_all(runner, (char *)&message, sizeof message) < sizeof message.lengths) return 255;
  write_all(1, message.bytes, message.lengths[1]);
  write_all(2, message.bytes + message.lengths[1], message.lengths[2]);
  _exit(message.lengths[0]);
}
