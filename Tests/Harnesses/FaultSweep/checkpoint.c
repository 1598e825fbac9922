// The bash builtin `checkpoint`, which leaves a frozen copy of the shell behind. The sweep resumes that copy once for each fault, instead
// of running the script from its start. hooks.sh calls it before every command.
//
// With an argument, it only succeeds if the file CHECKPOINT_WANTED exists and the shell can be copied. Without one, it connects to the
// socket CHECKPOINT_SOCKET, and leaves a copy if it receives a byte. For each further byte, the frozen copy forks a shell that continues the
// script, and answers with that shell's process ID and then its wait status.
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

// bash reads its script from descriptor 255.
enum { descriptor_count = 256 };

// The value of $$ (variables.c in bash).
extern pid_t dollar_dollar_pid;

// Whether a copy of this process would share nothing with it but the log and files that it only reads.
static bool is_self_contained(off_t offsets[]) {
  siginfo_t child;
  struct stat log, file;
  if (waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) == 0 || stat(getenv("CHECKPOINT_LOG"), &log)) return false;
  for (int descriptor = 0; descriptor < descriptor_count; descriptor++) {
    offsets[descriptor] = -1;
    if (fstat(descriptor, &file) || S_ISCHR(file.st_mode) || (file.st_dev == log.st_dev && file.st_ino == log.st_ino)) continue;
    if (!S_ISREG(file.st_mode) || (fcntl(descriptor, F_GETFL) & O_ACCMODE) != O_RDONLY) return false;
    offsets[descriptor] = lseek(descriptor, 0, SEEK_CUR);
  }
  return true;
}

// Returns only in a resumed shell.
static void stay_frozen(int sweep, const off_t offsets[]) {
  char byte;
  setpgid(0, 0);
  while (read(sweep, &byte, 1) == 1) {
    int status, shell = fork();
    if (shell == 0) {
      setpgid(0, 0);
      dollar_dollar_pid = getpid();
      for (int descriptor = 0; descriptor < descriptor_count; descriptor++) {
        if (offsets[descriptor] >= 0) lseek(descriptor, offsets[descriptor], SEEK_SET);
      }
      return;
    }
    if (shell < 0 || write(sweep, &shell, sizeof shell) < 0 || waitpid(shell, &status, 0) < 0) break;
    if (write(sweep, &status, sizeof status) < 0) break;
  }
  _exit(0);
}

static int checkpoint(void *arguments) {
  off_t offsets[descriptor_count];
  if (getpid() != dollar_dollar_pid || access(getenv("CHECKPOINT_WANTED"), F_OK) || !is_self_contained(offsets)) return arguments != NULL;
  if (arguments) return 0;
  // bash's handler would reap the children of this function.
  sigset_t blocked, previous;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGCHLD);
  sigprocmask(SIG_BLOCK, &blocked, &previous);
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s", getenv("CHECKPOINT_SOCKET"));
  int sweep = socket(AF_UNIX, SOCK_STREAM, 0);
  char byte;
  if (connect(sweep, (struct sockaddr *)&address, sizeof address) == 0 && read(sweep, &byte, 1) == 1) {
    // Fork twice, so that the frozen copy is not a child of the script.
    pid_t child = fork();
    if (child == 0) {
      if (fork()) _exit(0);
      stay_frozen(sweep, offsets);
    } else {
      waitpid(child, NULL, 0);
    }
  }
  close(sweep);
  sigprocmask(SIG_SETMASK, &previous, NULL);
  return 0;
}

// `struct builtin` of builtins.h in bash, whose headers few machines have. The flag 1 is BUILTIN_ENABLED.
struct {
  const char *name;
  int (*function)(void *);
  int flags;
  const char *const *help;
  const char *usage;
  void *handle;
} checkpoint_struct = {"checkpoint", checkpoint, 1, (const char *const[]){"Freeze a copy of the shell.", NULL}, "checkpoint", NULL};
