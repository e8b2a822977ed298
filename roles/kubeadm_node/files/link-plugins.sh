#!/bin/sh
# Links the standard CNI plugins into /opt/cni/bin, where network plugins install themselves and expect to find them.
# portmap is linked last, because the role checks for it to decide whether this script has completed.
set -e
for folder in /usr/lib/cni /usr/libexec/cni; do
  [ -x "$folder/portmap" ] || continue
  for plugin in bandwidth bridge host-local loopback ptp tuning portmap; do
    if [ -x "$folder/$plugin" ] && [ ! -e "/opt/cni/bin/$plugin" ]; then ln -sf "$folder/$plugin" /opt/cni/bin/; fi
  done
  exit 0
done
echo 'the standard CNI plugins are missing: install them in /opt/cni/bin' >&2
exit 1
