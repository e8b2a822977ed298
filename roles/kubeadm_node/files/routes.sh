#!/bin/sh
# Applies /etc/kubernetes/tsplay/routes. Its first line has the networks of all pods and of this node's; the others have a network
# and the address of its node. The routes of this script have the protocol 201.
file=/etc/kubernetes/tsplay/routes
read -r pods own <"$file" || exit 1
code=0

present=$(ip route show proto 201 | cut -d ' ' -f 1,3)
wanted=$(sed 1d "$file")
printf '%s\n' "$present" | grep -vxF -e "$wanted" | while read -r network _; do ip route del "$network" proto 201; done
printf '%s\n' "$wanted" | grep -vxF -e "$present" | sed 's/\(.*\) \(.*\)/route replace \1 via \2 proto 201/' | ip -force -batch - || code=1

# After a restore, the node may have another network.
case $(ip route show dev cni0 2>/dev/null) in
  '' | "$own "*) ;;
  *) ip link delete cni0 ;;
esac

rule() {
  table=$1
  shift
  set -- "$@" -m comment --comment tsplay-pods
  iptables -w -t "$table" -C "$@" 2>/dev/null || iptables -w -t "$table" -A "$@" || code=1
}
rule filter FORWARD -s "$pods" -j ACCEPT
rule filter FORWARD -d "$pods" -j ACCEPT
rule nat POSTROUTING -s "$pods" ! -d "$pods" -j MASQUERADE
exit "$code"
