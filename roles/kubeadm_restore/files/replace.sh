#!/bin/sh
# The former data and keys stay in /var/lib/etcd/tsplay-before-restore-TIME.
cd /var/lib/etcd || exit
aside=tsplay-before-restore-$(date -u +%Y%m%dT%H%M%SZ)
test -d tsplay-restored/member
mkdir -m 700 "$aside"
cp -a /etc/kubernetes/pki "$aside/"
[ ! -d member ] || mv member "$aside/"
mv tsplay-restored/member member
rmdir tsplay-restored

# Only the shared keys come from the backup. Certificates name their server, so they are created again.
cd /etc/kubernetes || exit
rm -f ./*.conf pki/*.crt pki/*.key pki/*.pub pki/etcd/* pki/encryption.yaml /var/lib/kubelet/pki/kubelet-client*
tar -tf /var/lib/etcd/tsplay-keys.tar | grep -E '^\./pki/((etcd/|front-proxy-)?ca\.(crt|key)|sa\.(key|pub)|encryption\.yaml)$' |
  tar -xf /var/lib/etcd/tsplay-keys.tar -T -
rm /var/lib/etcd/tsplay-keys.tar
phase certs all
phase kubeconfig all
phase etcd local
phase control-plane all
systemctl start kubelet
wait_for_components

wait_until 'the kubelet has its certificate' test -e /var/lib/kubelet/pki/kubelet-client-current.pem
phase kubelet-finalize all
# cluster-info has the address of the API, which may have changed.
phase bootstrap-token --skip-token-print
keep_manifests
