#!/bin/sh
# Rewrites the manifests of a running server, one component at a time.
# Usage: configure.sh [etcd] [mounted]
changed=" $* "
cd /etc/kubernetes || exit
[ ! -e tsplay/manifests/etcd.yaml ] || cmp -s tsplay/manifests/etcd.yaml manifests/etcd.yaml || changed="$changed etcd "
forget_manifests

# Hashes the parsed manifest, because the kubelet does not restart a pod if only comments or formatting change.
manifest_checksum() {
  kubectl patch --local --type merge --patch '{}' --output json --filename "manifests/$1.yaml" 2>&1 | cksum
}

# Prints what decides whether the data is readable: the image of etcd, or the encryption of Secrets. Usage: data_format COMPONENT ROOT
data_format() {
  case $1 in
    etcd) grep -s 'image:' "$2/manifests/etcd.yaml" ;;
    kube-apiserver)
      grep -s encryption-provider-config "$2/manifests/kube-apiserver.yaml"
      grep -ls EncryptionConfiguration "$2"/pki/tsplay/* | xargs -r cat
      ;;
  esac | cksum
}

# Once a component has run with another format, its previous files are no way back.
checkpoint=tsplay/.tsplay-checkpoint-control-plane
commit_format() {
  [ "$(data_format "$1" .)" = "$(data_format "$1" "$checkpoint/root/etc/kubernetes")" ] ||
    rm -rf tsplay/.tsplay-checkpoint-controllers/paths "$checkpoint"
}

# Whether a pod of the new manifest has logged a wrong argument. Waiting would not help.
touch /run/tsplay-kubeadm/began
has_rejected() {
  find /var/log/pods -maxdepth 1 -name "kube-system_$1-*" -newer /run/tsplay-kubeadm/began -exec \
    grep -rlE '^[^ ]+ [^ ]+ . (Error: (unknown flag|invalid argument)|flag provided but not defined)' {} + 2>/dev/null | grep -q .
}
is_settled() {
  is_healthy "$1" || has_rejected "$1"
}

# rewrite COMPONENT PHASE...
rewrite() {
  component=$1 before=$(manifest_checksum "$1") old_pids=$(process_of "$1")
  shift
  phase "$@"
  if [ "$(manifest_checksum "$component")" != "$before" ]; then
    for old in $old_pids; do wait_until "the old $component has ended" test ! -e "/proc/$old"; done
    wait_until "$component is healthy" is_settled "$component"
    if has_rejected "$component" && ! is_healthy "$component" >/dev/null 2>&1; then
      echo "$component rejects its arguments"
      return 1
    fi
    return
  fi
  case $changed in
    *' mounted '*) [ "$component" = etcd ] || restart "$component" ;;
  esac
}

# Pull the images first, so that no component is down while its image downloads.
# The other checks are for a new host, and warn of the ports and files of this server.
preflight=$(phase preflight --ignore-preflight-errors=all 2>&1) || { printf '%s\n' "$preflight"; exit 1; }
printf '%s\n' "$preflight" | grep ImagePull || true
case $changed in
  *' etcd '*)
    if is_stacked; then
      rm -f pki/etcd/server.* pki/etcd/peer.*
      install_signed /pki/etcd/
      phase certs etcd-server
      phase certs etcd-peer
      rewrite etcd etcd local
      commit_format etcd
    fi
    ;;
esac
case $changed in
  *' mounted '*)
    rm -f pki/apiserver.crt pki/apiserver.key
    install_signed '/pki/apiserver[.]'
    phase certs apiserver
    ;;
esac
rewrite kube-apiserver control-plane apiserver
commit_format kube-apiserver
rewrite kube-controller-manager control-plane controller-manager
rewrite kube-scheduler control-plane scheduler
wait_for_components
keep_manifests
