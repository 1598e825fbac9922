// glibc declares these functions only with _GNU_SOURCE, which Swift's Glibc module does not define.
#include <spawn.h>

// posix_spawn_file_actions_addchdir_np(3)
int posix_spawn_file_actions_addchdir_np(posix_spawn_file_actions_t *actions, const char *directory);
int posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t *actions, int first);
