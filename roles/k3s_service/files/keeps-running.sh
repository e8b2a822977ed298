#!/bin/sh
# Prints "ended" unless a unit of systemd stays active with the same process.
# Usage: keeps-running.sh UNIT SECONDS
process() { systemctl is-active --quiet -- "$1" && systemctl show -p MainPID -- "$1"; }
first=$(process "$1") || { echo ended; exit 0; }
for _ in $(seq "$2"); do
  sleep 1
  [ "$(process "$1")" = "$first" ] || { echo ended; exit 0; }
done
