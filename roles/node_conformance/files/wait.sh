#!/bin/sh
# Usage: wait.sh WORK
# Prints "running" while the test runs. Afterwards, prints its exit code or "timeout", followed by its summary lines.
# Waits only briefly, because the script of a killed run keeps the host locked until it exits.
set -eu
work=$1 name=tsplay-conformance

if ! timeout 15 docker wait "$name"; then
  docker inspect "$name" >/dev/null
  if [ "$(date +%s)" -lt "$(cat "$work/deadline")" ]; then
    echo running
    exit
  fi
  docker stop "$name" >/dev/null
  echo timeout
fi
docker logs "$name" >"$work/results/output.log" 2>&1
grep -aE 'Ran [0-9]+ of [0-9]+ Specs|[0-9]+ Passed' "$work/results/output.log" | tail -n 20
