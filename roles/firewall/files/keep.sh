#!/bin/sh
# Kept by tsplay. A reload of a firewall can flush the iptables rules of the cluster, and nothing writes those of host ports again.
# Usage: keep.sh save|restore DIRECTORY. DIRECTORY has iptables, for a host without its own.
PATH=$PATH:/usr/sbin:/sbin:$2
umask 077

only_table() { sed -n "/^[*]$1\$/,/^COMMIT/p"; }

for tool in iptables ip6tables; do
  file=/run/tsplay-$tool
  case $1 in
    # Without their canary chains, kube-proxy and the kubelet notice the flush, and repair what a restore has missed.
    save) "$tool-save" 2>/dev/null | grep -E '^[*]|^COMMIT|KUBE-|CNI-|FLANNEL|cali-|tsplay-pods' | grep -v 'KUBE-.*-CANARY' >"$file" ;;
    restore)
      # Older rules are out of date. Those that still exist must not be added twice.
      if [ -n "$(find "$file" -mmin -2 -size +0 2>/dev/null)" ]; then
        # Tables have chains of the same name, and a failure in one table must not skip the others.
        sed -n 's/^[*]//p' "$file" | while read -r table; do
          { echo '#'; "$tool-save" | only_table "$table" | grep -E '^[-:]'; } >"$file.now"
          only_table "$table" <"$file" | grep -vxFf "$file.now" | "$tool-restore" --wait --noflush
        done
      fi
      rm -f "$file" "$file.now"
      ;;
  esac
done
exit 0
