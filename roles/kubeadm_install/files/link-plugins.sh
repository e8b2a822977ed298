#!/bin/sh
# Network plugins install themselves in /opt/cni/bin, and expect the standard plugins there. portmap comes last: it marks the end.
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
