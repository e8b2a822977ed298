#!/bin/sh
# Makes the kubelet request a new certificate from the restored cluster.
# Usage: rejoin.sh CA
cd /etc/kubernetes || exit
printf '%s\n' "$1" >pki/ca.crt
mv /run/tsplay-kubeadm/bootstrap.conf bootstrap-kubelet.conf
rm -f kubelet.conf /var/lib/kubelet/pki/kubelet-client*
install_signed
systemctl restart kubelet
wait_until 'the kubelet has its certificate' test -e /var/lib/kubelet/pki/kubelet-client-current.pem
rm bootstrap-kubelet.conf
