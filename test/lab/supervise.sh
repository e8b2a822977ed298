#!/bin/sh
# supervise.sh "CGROUP CGROUP..." COMMAND...: runs a host and restarts it whenever it reboots.
# Waits for "go" on stdin, so that the caller can record the PID before the host starts.
set -u
read -r word || exit 1
[ "$word" = go ] || exit 1
exec </dev/null

cgroups=$1
shift
while :; do
  (
    # Writing 0 moves the writing process: this subshell, which then execs the host.
    for dir in $cgroups; do echo 0 >"$dir/cgroup.procs" || exit 1; done
    exec "$@"
  )
  code=$?
  # systemd-nspawn exits with 133 when the host requests a reboot.
  [ "$code" -eq 133 ] || exit "$code"
  # A machine loses its cgroups at a reboot. A kubelet would wait several seconds for the container of each stale one.
  for dir in $cgroups; do find "$dir" -mindepth 1 -type d -delete; done
done
