#!/bin/sh
# Prints the local address of the SSH connection, and each NAME that this host cannot resolve. Read-only.
# Usage: look.sh SECONDS NAME...
seconds=$1
shift
printf '%s\n' "${SSH_CONNECTION-}" | sed -n 's/^[^ ]* [^ ]* \([^ %]*\).*/arrival \1/p'
command -v getent >/dev/null 2>&1 || exit 0
for name; do
  { timeout "$seconds" getent ahosts "$name" >/dev/null 2>&1; [ "$?" != 2 ] || echo "unresolved $name"; } &
done
wait
