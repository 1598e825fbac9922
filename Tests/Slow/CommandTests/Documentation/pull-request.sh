#!/bin/bash
# A repository with a launched cluster, and a runner for the manual's workflow. The runner follows "Workflow syntax for GitHub Actions":
# `shell: bash` is `bash -eo pipefail`, and a pull request is checked out as a detached merge commit.
set -eu
top=$PWD
export HOME=$top TMPDIR=$top GIT_CONFIG_NOSYSTEM=1
git config --global user.name Test
git config --global user.email test@example.com

# The archive of a release, as Scripts/make-dist packs it.
mkdir -p release/bin
ln -s "$PROGRAM" release/bin/kafka-cloud-init
gh() { [[ $("$PROGRAM" --version) = *" ${*: -1}"* ]] && tar -cz -C "$HOME" release; }
export -f gh

# commit_edit SED_SCRIPT
commit_edit() {
  sed -i "$1" profiles/orders.yaml
  "$PROGRAM" render orders &> "$top/log"
  git add --all
  git commit --quiet --allow-empty --message Edit
}

# launch INIT_OPTION...: commits a cluster to main, and starts the branch `change`.
launch() {
  git init --quiet --initial-branch main origin
  cd origin
  "$PROGRAM" init orders --zones us-east-1a,us-east-1b,us-east-1c --email ops@orders.internal "$@" &> "$top/log"
  commit_edit ''
  git checkout --quiet -b change
}

# Prints the job summary, and fails if a step does.
run_workflow() {
  local step status=0
  git checkout --quiet main
  git clone --quiet . "$top/checkout"
  cd "$top/checkout"
  git checkout --quiet --detach
  git merge --quiet --no-ff --no-edit origin/change
  mkdir "$top/runner" "$top/steps"
  /usr/bin/python3 -c '
import sys, yaml
for number, step in enumerate(yaml.safe_load(sys.stdin)["jobs"]["review"]["steps"]):
    if "run" in step:
        open(f"{sys.argv[1]}/{number}", "w").write(step["run"])' "$top/steps" < "$top/workflow.yaml"
  export RUNNER_TEMP=$top/runner GITHUB_PATH=$top/path GITHUB_STEP_SUMMARY=$top/summary GITHUB_BASE_REF=main
  touch "$GITHUB_PATH"
  for step in "$top"/steps/*; do
    PATH=$(tr '\n' : < "$GITHUB_PATH")$PATH bash -eo pipefail "$step" >&2 || { status=$? && break; }
  done
  cat "$GITHUB_STEP_SUMMARY"
  return "$status"
}
