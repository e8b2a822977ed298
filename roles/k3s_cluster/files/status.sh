#!/bin/sh
# Prints the k3s status of this host as "key value" lines, followed by its certificates. Read-only.
# Usage: status.sh K3S DATA_DIR UNIT...
k3s=$1 data=$2
shift 2
LC_ALL=C PATH=$PATH:/usr/sbin:/sbin:/usr/local/bin
export LC_ALL PATH
has_command() { command -v "$1" >/dev/null 2>&1; }
with_timeout() {
  if has_command timeout; then timeout $((10 * ${TIMEOUT_FACTOR:-1})) "$@" 2>/dev/null; else "$@" 2>/dev/null; fi
}
echo "hostname $(hostname 2>/dev/null || uname -n)"
echo "boot $(cut -d ' ' -f 1 /proc/uptime)"
for unit; do
  if [ -e "/etc/init.d/$unit" ]; then
    if rc-service "$unit" status >/dev/null 2>&1; then state=active; else state=inactive; fi
    echo "unit $unit"
    echo "state $state"
  elif has_command systemctl && [ "$(systemctl show -P LoadState "$unit" 2>/dev/null)" = loaded ]; then
    echo "unit $unit"
    echo "state $(systemctl show -P ActiveState "$unit")"
  fi
done
if [ -x "$k3s" ]; then
  echo "version $(with_timeout "$k3s" --version | sed -n '1s/^[^ ]* version \([^ ]*\).*/\1/p')"
fi
if has_command ufw && grep -qis '^ENABLED=["'\'']*yes' /etc/ufw/ufw.conf; then echo 'firewall ufw'
elif has_command firewall-cmd && firewall-cmd --state >/dev/null 2>&1; then echo 'firewall firewalld'
elif has_command systemctl && systemctl is-active --quiet nftables 2>/dev/null; then echo 'firewall nftables'
else echo 'firewall none'
fi
for file in "$data"/server/tls/*.crt "$data"/server/tls/etcd/*.crt "$data"/agent/*.crt; do
  case $file in *-ca.crt) continue ;; esac
  if [ -f "$file" ]; then cat "$file"; fi
done
exit 0
