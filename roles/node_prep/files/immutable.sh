#!/bin/sh
# On a system with a read-only root, prints its installation command, and then one line for each missing package.
# Usage: immutable.sh PACKAGE...
if [ -e /run/ostree-booted ]; then
  echo 'rpm-ostree install'
elif [ -x /usr/sbin/transactional-update ] && [ ! -w /usr ]; then
  echo 'transactional-update pkg install'
else
  exit 0
fi
for name; do
  rpm -q --quiet --whatprovides -- "$name" >/dev/null || rpm -q --quiet -- "$name" >/dev/null || echo "$name"
done
