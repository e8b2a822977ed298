/** A script that lists the k3s files, units, interfaces, firewall rules and processes remaining on a host. */
export const leftovers = `ls -d /etc/rancher /var/lib/rancher /var/lib/kubelet /run/k3s /run/flannel /usr/local/bin/k3s* 2>/dev/null
ls -d /usr/libexec/kubernetes /run/containerd /run/nri /root/.kube 2>/dev/null
systemctl list-units --state=active --no-legend 'kubepods*'
ip -o link | grep -E 'cni0|flannel|veth'
iptables-save | grep -iE 'KUBE-|CNI-|flannel'
ps -eo args= | grep -E '[c]ontainerd|[s]leep 86399|[k]3s (server|agent)'
exit 0`
