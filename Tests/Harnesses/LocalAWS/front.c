// The first `aws` on the PATH of the Swift tests. Most of their calls are listings that bin/aws would only record and pass to the
// resident CLI. This does the same without bash, whose start takes longer than the answer. All other calls go to bin/aws.
//
// STAND_IN and CLI are the paths of bin/aws and of aws.c's executable, defined on the compiler's command line.
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const listings[] = {
    "describe-auto-scaling-groups", "describe-instance-attribute", "describe-instances", "describe-launch-template-versions",
    "describe-parameters", "describe-security-groups", "describe-subnets", "describe-volumes", "describe-vpc-attribute", "describe-vpcs",
    "get-caller-identity", "get-hosted-zone", "get-parameter", "get-role", "list-hosted-zones-by-vpc", "list-resource-record-sets", NULL};
// The files with which a test makes bin/aws change such a listing.
static const char *const controls[] = {"replies", "fail", "expire", "paged", "stuck", NULL};

static const char *in_lab(const char *name) {
  static char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%s", getenv("LAB"), name);
  return path;
}

static bool exists(const char *name) { return access(in_lab(name), F_OK) == 0; }

static bool is_plain(const char *operation) {
  const char *const *name = listings;
  while (*name && strcmp(*name, operation)) name++;
  if (!*name || !getenv("LAB") || getenv("AWS_CLI") && *getenv("AWS_CLI")) return false;
  for (name = controls; *name; name++)
    if (exists(*name)) return false;
  bool awaits_claims = exists("changed") && !exists("no-claim");
  return !awaits_claims || strcmp(operation, "describe-volumes");
}

static void record(char **words) {
  FILE *all = fopen(in_lab("all"), "a");
  if (!all) return;
  for (; *words; words++) fprintf(all, "%s ", *words);
  fputc('\n', all);
  fclose(all);
}

int main(int count, char **arguments) {
  bool passes = count > 2 && is_plain(arguments[2]);
  if (passes && !getenv("INSTANCE")) record(arguments + 1);
  execv(passes ? CLI : STAND_IN, arguments);
  perror("aws");
  return 255;
}
