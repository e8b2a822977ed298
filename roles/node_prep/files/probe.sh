#!/bin/sh
# Checks the kernel modules, sysctls, files and services of a host, and prints one finding per line.
# Usage: probe.sh MODULES FILES KEY=VALUE... (MODULES and FILES are space-separated lists)
PATH=$PATH:/usr/sbin:/sbin
modules=$1 files=$2 last_reported=
shift 2

# Succeeds if a kernel feature is available. A built-in feature has no module to load.
is_available() {
  case $1 in
    overlay) grep -qw overlay /proc/filesystems ;;
    br_netfilter) [ -e /proc/sys/net/bridge/bridge-nf-call-iptables ] ;;
    *) [ -e "/sys/module/$1" ] || grep -qs "/$1\.ko" "/lib/modules/$(uname -r)/modules.builtin" ;;
  esac
}

for module in $modules; do
  is_available "$module" || echo "missing $module"
  case $(modinfo -n "$module" 2>/dev/null) in
    /*) echo "loadable $module" ;;
    *) is_available "$module" || ! grep -qs "/$module\.ko" /lib/modules/*/modules.dep || echo "elsewhere $module" ;;
  esac
done
# With forwarding on, an interface keeps routes from router advertisements only if accept_ra is 2, so report that key first.
case " $* " in
  *' net.ipv6.conf.all.forwarding=1 '*)
    for folder in /proc/sys/net/ipv6/conf/*; do
      case ${folder##*/} in all | default | lo | cni* | flannel* | veth* | cali* | cilium* | lxc* | kube-* | docker*) continue ;; esac
      accept_ra_value=$(cat "$folder/accept_ra" 2>/dev/null) forwarding_value=$(cat "$folder/forwarding" 2>/dev/null)
      case $accept_ra_value$forwarding_value in 10 | 2?) ;; *) continue ;; esac
      key=net.ipv6.conf.$(echo "${folder##*/}" | tr . /).accept_ra
      echo "advertised $key"
      case "$accept_ra_value $* " in 2* | *" $key="*) ;; *) echo "sysctl $key $accept_ra_value" ;; esac
    done
    ;;
esac
tab=$(printf '\t')
for pair; do
  path=${pair%%=*}
  while :; do
    case $path in
      *.*) path=${path%%.*}/${path#*.} ;;
      *) break ;;
    esac
  done
  # In a sysctl key, a slash represents a dot in an interface name.
  case ${pair%%=*} in net.*/*) path=$(echo "${pair%%=*}" | tr ./ /.) ;; esac
  # The `read` of dash takes single bytes, for which the kernel returns only the first digit.
  current=$(cat "/proc/sys/$path" 2>/dev/null)
  while :; do
    case $current in
      *"$tab"*) current="${current%%"$tab"*} ${current#*"$tab"}" ;;
      *) break ;;
    esac
  done
  [ "$current" = "${pair#*=}" ] || echo "sysctl ${pair%%=*} $current"
done
# In an unprivileged container, the limit belongs to the outer host.
limit=/proc/sys/fs/inotify/max_user_instances
[ ! -w $limit ] || echo "inotify $(cat $limit)"
# Identify the role's files by their first line. A file without that header belongs to the user.
for file in $files; do
  first_line=
  [ ! -f "$file" ] || read -r first_line <"$file"
  case $first_line in '# Kept by tsplay'*) echo "ours $file" ;; esac
done
# shellcheck disable=SC2046 # its words are wanted: iptables v1.8.9 (nf_tables)
set -- $(iptables --version 2>/dev/null)
case ${2-} in v[0-9]*) echo "iptables ${2%%[!v0-9.]*}" ;; esac
# Skip the systemctl call if none of the units is installed.
has_units=
for folder in /etc/systemd/system /run/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
  for unit in "$folder/NetworkManager.service" "$folder"/nm-cloud-setup.*; do [ ! -e "$unit" ] || has_units=yes; done
done
if [ -n "$has_units" ] && command -v systemctl >/dev/null 2>&1; then
  # Query all units in one call. The loop relies on systemd printing Id before the other properties.
  systemctl show -p Id,ActiveState,UnitFileState NetworkManager.service nm-cloud-setup.service nm-cloud-setup.timer 2>/dev/null |
    while IFS='=' read -r key value; do
      case $key=$value in
        Id=NetworkManager.service) unit=NetworkManager ;;
        Id=*) unit=$value ;;
        ActiveState=active | ActiveState=reloading | UnitFileState=enabled* | UnitFileState=static | UnitFileState=alias | \
          UnitFileState=indirect | UnitFileState=generated)
          if [ "$unit" != "$last_reported" ]; then
            echo "unit $unit"
            last_reported=$unit
          fi
          ;;
      esac
    done
fi
exit 0
