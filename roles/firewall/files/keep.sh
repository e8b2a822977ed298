#!/bin/sh
# Kept by tsplay. A reload of a firewall can flush the iptables rules of the cluster, and nothing writes those of host ports again.
# Usage: keep.sh save|restore DIRECTORY. DIRECTORY has iptables, for a host without its own.
PATH=$PATH:/usr/sbin:/sbin:$2
umask 077

for tool in iptables ip6tables; do
  file=/run/tsplay-$tool
  case $1 in
    save) "$tool-save" 2>/dev/null | grep -E '^[*]|^COMMIT|KUBE-|CNI-|FLANNEL|cali-|tsplay-pods' >"$file" ;;
    restore)
      # Older rules are out of date. Those that still exist must not be added twice.
      if [ -n "$(find "$file" -mmin -2 -size +0 2>/dev/null)" ]; then
        { echo '#'; "$tool-save" | grep -E '^[-:]'; } >"$file.now"
        grep -vxFf "$file.now" "$file" | "$tool-restore" --wait --noflush
      fi
      rm -f "$file" "$file.now"
      ;;
  esac
done
exit 0
