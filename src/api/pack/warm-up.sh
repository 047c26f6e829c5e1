#!/bin/sh
# Usage: warm-up.sh [PROGRAM]. Runs two testcases, which write V8's code caches.
# The program works without these, so a broken node does not fail the build.
root=$PWD
program=${1:-$root/Application}
folder=$(mktemp -d "$root/dist/warm-up.XXXXXX") || exit
trap 'rm -rf "$folder"' EXIT
cd "$folder" && ln -s "$root/testcases" "$root/src" . || exit
unset NODE_EXTRA_CA_CERTS
# A node may never end. The limit is in seconds of processor time, so a busy machine does not reach it.
ulimit -t "${WARM_UP_SECONDS:-10}"
ulimit -c 0

warm_up() {
  caches=$1
  shift
  { ORRERY_WRITE_CODE_CACHE=$caches "$program" "$@"; } >/dev/null 2>&1
  status=$?
  if [ $status -gt 128 ]; then
    echo "The program is built, but this run did not end: ./Application $*"
    exit 0
  fi
  [ $status = 0 ] || echo "The program is built, but this run does not pass: ./Application $*"
}

warm_up 1 testcases/read.conf
# With the word `run`, the parser of the command line is compiled too.
warm_up live run src/api/pack/warm-up.yaml
