#!/bin/sh
# init.sh IGNORED_CHECKS encrypt|plain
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

for attempt in 1 2 3; do
  # A failed attempt may have had other settings, and its components keep their ports.
  rm -f ./*.conf pki/apiserver.crt pki/apiserver.key
  if [ -z "$(components)" ]; then ignored=$1; else ignored=all; fi
  if { said=$(kubeadm init --config tsplay/init.yaml --skip-token-print --skip-phases=show-join-command \
    "--ignore-preflight-errors=$ignored" 2>&1 >&3); } 3>&1; then break; fi
  printf '%s\n' "$said" >&2
  # A load balancer may close its connections when the API becomes ready, and kubeadm does not repeat every request.
  printf '%s\n' "$said" | grep -qE '^error.*(EOF|connection reset by peer|connection lost)$' || exit 1
  [ "$attempt" -lt 3 ] || exit 1
done
wait_for_components
keep_manifests
