#!/bin/sh
# Prints how this host is reached. Read-only.
#   session CLIENT PORT SERVER PORT   the SSH connection of this run, as the host sees it
#   listenaddress ADDRESS:PORT        an address of sshd
#   trial                             trial.sh has started a firewall, and no login has confirmed it
PATH=$PATH:/usr/sbin:/sbin

# sudo and su drop the variable, so it is read from the processes above this one.
session=${SSH_CONNECTION-} pid=$$
while [ -z "$session" ] && [ "${pid:-0}" -gt 1 ]; do
  session=$({ tr '\000' '\n' <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p'; } 2>/dev/null)
  pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
done
[ -z "$session" ] || echo "session $session"
sshd -T 2>/dev/null | grep '^listenaddress '
[ ! -d /run/tsplay-firewall ] || echo trial
