#!/bin/sh
# Ends k3s without its graceful shutdown. It never fails: the stop that follows reports a service that still runs.
# Usage: kill.sh UNIT...
for unit; do
  systemctl is-active --quiet -- "$unit" || continue
  # The stop comes first, so that systemd does not restart k3s. The shims stay: the reset finds the containers through them.
  systemctl stop --no-block -- "$unit" && systemctl kill --kill-who=main --signal=KILL -- "$unit"
done
exit 0
