// The `aws` command of the tests. It passes its arguments, directory, environment and standard streams to the AWS CLI
// that cli.py keeps running, and exits with the CLI's status. Written in C because even a bare Python takes longer
// to start than the CLI takes to answer.
//
// SOCKET is the server's path, defined on the compiler's command line; the variable CLI_SOCKET overrides it. The request
// is a list of NUL-terminated strings: directory, argument count, arguments, environment.
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

extern char **environ;

static int fail(void) {
  perror("aws: the local AWS CLI did not answer");
  return 255;
}

static int send_streams(int server) {
  int streams[] = {0, 1, 2};
  union {
    struct cmsghdr header;
    char bytes[CMSG_SPACE(sizeof streams)];
  } control = {.header = {.cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS, .cmsg_len = CMSG_LEN(sizeof streams)}};
  memcpy(CMSG_DATA(&control.header), streams, sizeof streams);
  struct iovec byte = {.iov_base = "", .iov_len = 1};
  struct msghdr message = {.msg_iov = &byte, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
  return sendmsg(server, &message, 0) == 1;
}

int main(int count, char **arguments) {
  char directory[PATH_MAX];
  struct sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = SOCKET};
  if (getenv("CLI_SOCKET")) snprintf(address.sun_path, sizeof address.sun_path, "%s", getenv("CLI_SOCKET"));
  int server = socket(AF_UNIX, SOCK_STREAM, 0);
  if (!getcwd(directory, sizeof directory) || connect(server, (struct sockaddr *)&address, sizeof address)) return fail();
  FILE *request = fdopen(server, "w");
  if (!request || !send_streams(server)) return fail();
  fprintf(request, "%s%c%d%c", directory, 0, count - 1, 0);
  for (char **text = arguments + 1; *text; text++) fprintf(request, "%s%c", *text, 0);
  for (char **text = environ; *text; text++) fprintf(request, "%s%c", *text, 0);
  unsigned char status;
  if (fflush(request) || shutdown(server, SHUT_WR) || read(server, &status, 1) != 1) return fail();
  return status;
}
