#!/bin/sh
# Deletes the bridge of the pods if the restore has given the node another subnet: the plugin refuses to change its address.
wait_until 'flannel runs' test -s /run/flannel/subnet.env
subnet=$(sed -n 's/^FLANNEL_SUBNET=//p' /run/flannel/subnet.env)
case $(ip -4 -o address show dev cni0 2>/dev/null) in
  '' | *" $subnet "*) ;;
  *) ip link delete cni0 ;;
esac
