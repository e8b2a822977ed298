#!/bin/sh
# The ForceCommand of light agents. Each address of sshd gets its own host name, machine ID, interface and address.
set -eu
if [ "${1-}" != inside ]; then exec unshare --uts --mount --net sh "$0" inside; fi

# shellcheck disable=SC2086 # four words: the addresses and ports of client and server
set -- $SSH_CONNECTION
address=$3 last=${3##*.} third=${3%.*}
third=${third##*.}
number=$((third * 250 + last))

hostname "host-$number"
printf '%032x\n' "$number" >"/run/machine-id-$number"
mount --bind "/run/machine-id-$number" /etc/machine-id
# The certificate and the registration file of the shared agent would give all hosts its node name.
mount --bind /dev/null /var/lib/rancher/k3s/agent/client-kubelet.crt
drop_ins=/etc/rancher/k3s/config.yaml.d
if [ ! -d "/run/drop-ins-$number" ]; then
  cp -a "$drop_ins" "/run/drop-ins-$number"
  sed -i "s/^node-name: .*/node-name: \"host-$number\"/" "/run/drop-ins-$number"/*.yaml
fi
mount --bind "/run/drop-ins-$number" "$drop_ins"
# No name server is reachable, and queries must fail at once.
mount --bind /dev/null /etc/resolv.conf
mount -t sysfs sysfs /sys
ip -batch - <<END
link add eth0 address $(printf '02:00:00:00:%02x:%02x' "$third" "$last") type veth peer name veth0
address add $address/16 dev eth0
link set lo up
link set veth0 up
link set eth0 up
route add default via 198.18.255.254 dev eth0
END
exec sh -c "$SSH_ORIGINAL_COMMAND"
