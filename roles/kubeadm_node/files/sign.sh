#!/bin/sh
# Prints a new client certificate of a kubelet, and its key. It needs the CA's key, but no API.
# Usage: sign.sh BIN_DIR NODE
set -e
PATH=$1:$PATH
# Without these settings, kubeadm asks the internet for a release, and needs a default route. The address is not used.
kubeconfig=$(kubeadm kubeconfig user --org=system:nodes "--client-name=system:node:$2" --config=/dev/stdin <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: 192.0.2.1 }
nodeRegistration: { name: unused, criSocket: "unix:///unused" }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
END
)
for part in certificate key; do
  printf '%s\n' "$kubeconfig" | sed -n "s/^ *client-$part-data: //p" | base64 -d
done
