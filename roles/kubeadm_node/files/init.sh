#!/bin/sh
# Usage: init.sh IGNORED_CHECKS encrypt|plain [OBJECT]
# OBJECT is created with the cluster, so that a later run knows what an interrupted one had planned for it.
# A retry keeps the CAs and the data of the first attempt, because that cluster may already have been used.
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
  # A running kubelet would create the deleted files again, empty. kubeadm starts it.
  systemctl stop kubelet
  # A failed attempt may have left files with different settings, and components that still occupy their ports.
  rm -f ./*.conf pki/apiserver.crt pki/apiserver.key
  install_signed
  if [ -z "$(components)" ]; then ignored=$1; else ignored=all; fi
  if { init_stderr=$(kubeadm init --config tsplay/init.yaml --skip-token-print --skip-phases=show-join-command \
    "--ignore-preflight-errors=$ignored" 2>&1 >&3); } 3>&1; then break; fi
  printf '%s\n' "$init_stderr" >&2
  # Retry connection errors: a load balancer may drop connections when the API becomes ready, and kubeadm does not always retry.
  printf '%s\n' "$init_stderr" | grep -qE '^error.*(EOF|connection reset by peer|connection lost)$' || exit 1
  [ "$attempt" -lt 3 ] || exit 1
done
wait_for_components
create_object() {
  printf '%s\n' "$1" | kube apply -f -
}
[ -z "${3-}" ] || wait_until 'the API accepts an object' create_object "$3"
keep_manifests
