#!/bin/sh
# init.sh first|again encrypt|plain
# A second attempt keeps the CAs and the data of the first: somebody may have used that cluster.
systemctl daemon-reload
systemctl enable kubelet
cd /etc/kubernetes || exit
if [ "$2" = encrypt ] && [ ! -e pki/encryption.yaml ]; then
  (
    umask 077
    cat >pki/encryption.new <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - secretbox: { keys: [{ name: key1, secret: "$(head -c 32 /dev/urandom | base64)" }] }
      - identity: {}
END
  )
  mv pki/encryption.new pki/encryption.yaml
fi

skipped=show-join-command
if [ "$1" = again ]; then
  # The failed attempt may have had other settings, and its components keep their ports.
  rm -f ./*.conf pki/apiserver.crt pki/apiserver.key
  phase preflight --ignore-preflight-errors=all
  skipped=$skipped,preflight
fi
kubeadm init --config tsplay/init.yaml --skip-token-print "--skip-phases=$skipped"
wait_for_components
keep_manifests
