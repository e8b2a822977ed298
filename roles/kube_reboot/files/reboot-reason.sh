#!/bin/sh
# Prints the reason why the host needs a reboot, or nothing if it needs none.
booted=$(($(date +%s) - $(cut -d . -f 1 /proc/uptime)))
if [ -e /run/reboot-required ]; then
  echo '/run/reboot-required exists'
elif stat -c %Z /boot/vmlinu[xz]-* 2>/dev/null | awk -v booted="$booted" '$1 > booted { found = 1 } END { exit !found }'; then
  echo 'a kernel was installed after the boot'
elif command -v dnf >/dev/null && LC_ALL=C dnf --cacheonly needs-restarting -r 2>/dev/null </dev/null | grep -q '^Reboot is required'; then
  echo 'dnf needs-restarting requests it'
fi
