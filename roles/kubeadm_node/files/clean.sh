#!/bin/sh
# Resets a node to a prepared host. Unlike `kubeadm reset`, it does not change the etcd membership.
# Usage: clean.sh SOCKET
if systemctl cat kubelet >/dev/null 2>&1; then systemctl disable --now kubelet; fi

# Remove etcd only if it belongs to this node. Record that now, because a retry would find the CA key already deleted.
! is_stacked || record stacked 'stacked yes'
etcd='' data=''
if grep -q '^stacked ' /etc/kubernetes/tsplay/state; then etcd=etcd data=${etcd_dir:?}; fi

# /proc/mounts escapes a space as \040, but printf %b expects \0040.
mounts_below() {
  parent=$(readlink -f "$1") || return 0
  sed 's/\\/\\0/g' /proc/mounts | while read -r _ point _; do
    point=$(printf '%b' "$point")
    case $point in "$parent"/*) printf '%s\n' "$point" ;; esac
  done | LC_ALL=C sort -r
}

# Unmount the volumes first. To protect their data, delete nothing while any volume is still mounted.
umount_limit=$((${request_limit:?} / 2))
mounts_below /var/lib/kubelet | while IFS= read -r point; do
  timeout -s KILL "$umount_limit" umount "$point" || timeout -s KILL "$umount_limit" umount -l "$point" || true
done
mounted=$(for folder in /var/lib/kubelet $data /etc/kubernetes; do mounts_below "$folder"; done)
if [ -n "$mounted" ]; then
  printf 'nothing was deleted, because these are mounted; unmount them:\n%s\n' "$mounted"
  exit 1
fi

# Delete the kubeconfigs first, or kubeadm would wait for the API.
rm -f /etc/kubernetes/*.conf /etc/kubernetes/manifests/*.yaml
if command -v kubeadm >/dev/null; then kubeadm reset phase cleanup-node "--cri-socket=$1"; fi
# kubeadm only warns if it cannot remove a pod. CRI-O may lack crictl, so only the processes of its pods are ended.
case $1 in
  */run/containerd/containerd.sock) remove_pods containerd ;;
  */cri-dockerd.sock) remove_pods docker ;;
  *) remove_pods other ;;
esac
for component in $etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do
  for process in $(process_of "$component"); do kill -9 "$process" || true; done
  wait_until "$component has ended" is_stopped "$component"
done

forget_manifests
rm -f /etc/cni/net.d/10-tsplay.conflist
# The etcd directory may contain other data, so delete only the member and tsplay's files.
[ -z "$data" ] || rm -rf --one-file-system "$data/member" "$data"/tsplay-*
for folder in /var/lib/kubelet /etc/kubernetes/pki; do
  [ ! -d "$folder" ] || find "$folder/" -xdev -mindepth 1 ! -name lost+found -delete
done
ip link delete cni0 2>/dev/null || true
