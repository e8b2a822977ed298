#!/bin/sh
# shellcheck disable=SC2317 # functions are called by the names of kinds
# Finds and removes k3s on this host: reset.sh ACTION NAME=VALUE...
# The script is the files of this directory, joined in the order of their names. 90-actions.sh lists the actions.
action=${1-}
[ $# = 0 ] || shift
data='' location='' unit_dir='' bin='' keep=,, also=,, timeout_seconds=15 root=''
for input; do
  value=${input#*=}
  case $input in
    data_dir=*) data=$value ;;
    server_location=*) location=$value ;;
    systemd_dir=*) unit_dir=$value ;;
    bin_dir=*) bin=$value ;;
    # The words of k3s_reset_keep and k3s_reset_also, separated by commas.
    keep=*) keep=,$value, ;;
    also=*) also=,$value, ;;
    umount_timeout=*) timeout_seconds=$value ;;
    # The root of the system, for tests.
    root=*) root=$value ;;
    *) printf 'unknown input: %s\n' "$input" >&2; exit 2 ;;
  esac
done
if [ -z "$data" ] || [ -z "$location" ] || [ -z "$unit_dir" ] || [ -z "$bin" ]; then
  echo 'data_dir, server_location, systemd_dir and bin_dir are required' >&2
  exit 2
fi

record=$root/etc/rancher/k3s/.tsplay-host
# Lists the data directories while a removal is in progress. Deleted when the removal is complete.
reset_marker=$root/etc/rancher/.tsplay-reset
# On a host without iptables, k3s has made its rules with the programs that it bundles.
PATH=$PATH:/usr/sbin:/sbin:$data/data/current/bin:$data/data/current/bin/aux
# With prefer-bundled-bin, it has used them in any case. The host's iptables may have the other backend, and miss the rules.
if grep -qrsE "^[^#]*prefer-bundled-bin[\"']?(\$|[[:space:]]|[:=][[:space:]\"']*(true|True|yes|1))" "$root"/etc/rancher/k3s/config.yaml \
  "$root"/etc/rancher/k3s/config.yaml.d "$unit_dir"/k3s* "$root"/etc/init.d/k3s*; then
  PATH=$data/data/current/bin/aux:$PATH
fi

should_keep() {
  case $keep in *",$1,"*) return 0 ;; esac
  return 1
}

# if_requested WORD: prefixes each input line with "asked" (remove) if `also` contains WORD, otherwise with "left WORD" (keep).
if_requested() {
  case $also in *",$1,"*) prefix='asked ' ;; *) prefix="left $1 " ;; esac
  while IFS= read -r found; do
    case $found in 'left '* | 'asked '*) printf '%s\n' "$found" ;; *) printf '%s\n' "$prefix$found" ;; esac
  done
}

# Runs a command with a timeout, because an unresponsive network file system would block it forever.
with_timeout() {
  if command -v timeout >/dev/null 2>&1; then timeout -s KILL "$timeout_seconds" "$@"; else "$@"; fi
}
