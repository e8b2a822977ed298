import { packageDir } from '../../lab/image.js'

/** Prints the rules with a temporary copy of iptables, so that the host stays bare. */
const printRules = `(tools=$(mktemp -d); trap 'rm -r "$tools"' EXIT
for deb in ${packageDir('iptables')}/*.deb; do dpkg-deb --extract "$deb" "$tools"; done
lib=$(echo "$tools"/usr/lib/*-linux-*)
LD_LIBRARY_PATH=$lib XTABLES_LIBDIR=$lib/xtables "$tools/usr/sbin/iptables-nft-save"
LD_LIBRARY_PATH=$lib XTABLES_LIBDIR=$lib/xtables "$tools/usr/sbin/iptables-legacy-save")`

/** A script that lists the k3s files, units, interfaces, firewall rules and processes remaining on a host. */
export const leftovers = `ls -d /etc/rancher /var/lib/rancher /var/lib/kubelet /run/k3s /run/flannel /usr/local/bin/k3s* 2>/dev/null
ls -d /usr/libexec/kubernetes /run/containerd /run/nri /root/.kube 2>/dev/null
systemctl list-units --state=active --no-legend 'kubepods*'
ip -o link | grep -E 'cni0|flannel|veth'
${printRules} | grep -iE 'KUBE-|CNI-|flannel'
ps -eo args= | grep -E '[c]ontainerd|[s]leep 86399|[k]3s (server|agent)'
exit 0`
