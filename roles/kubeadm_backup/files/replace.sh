#!/bin/sh
# Replaces the etcd data and the keys. The old ones are kept in tsplay-before-restore-TIME in the etcd directory.
# Usage: replace.sh stacked|external
cd "${etcd_dir:?}" || exit
backup_dir=tsplay-before-restore-$(date -u +%Y%m%dT%H%M%SZ)
[ "$1" = external ] || test -d tsplay-restored/member
mkdir -m 700 "$backup_dir"
cp -a /etc/kubernetes/pki "$backup_dir/"
# A separate etcd keeps its CA, and so the server keeps its certificate for it.
of_etcd='' etcd_ca=''
if [ "$1" != external ]; then
  [ ! -d member ] || mv member "$backup_dir/"
  mv tsplay-restored/member member
  rmdir tsplay-restored
  of_etcd='apiserver-etcd-client etcd/ca etcd/server etcd/peer etcd/healthcheck-client' etcd_ca='etcd/|'
fi

# Restore only the shared keys. Certificates are specific to a server, so they are regenerated. The user's files are kept.
cd /etc/kubernetes || exit
for name in ca sa front-proxy-ca front-proxy-client apiserver apiserver-kubelet-client $of_etcd; do
  rm -f "pki/$name.crt" "pki/$name.key" "pki/$name.pub"
done
rm -f admin.conf super-admin.conf kubelet.conf controller-manager.conf scheduler.conf pki/encryption.yaml /var/lib/kubelet/pki/kubelet-client*
tar -tf "$etcd_dir/tsplay-keys.tar" | grep -E "^[.]/pki/((${etcd_ca}front-proxy-)?ca[.](crt|key)|sa[.](key|pub)|encryption[.]yaml)\$" |
  tar -xf "$etcd_dir/tsplay-keys.tar" -T -
rm "$etcd_dir/tsplay-keys.tar"
install_signed
phase certs all
phase kubeconfig all
phase etcd local
phase control-plane all
systemctl start kubelet
wait_for_components

wait_until 'the kubelet has its certificate' test -e /var/lib/kubelet/pki/kubelet-client-current.pem
phase kubelet-finalize all
# Update cluster-info, because the API address may have changed since the backup.
phase bootstrap-token --skip-token-print
keep_manifests
