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

# rewrite COMPONENT PHASE...
rewrite() {
  component=$1 before=$(manifest_checksum "$1") old_pids=$(process_of "$1")
  shift
  phase "$@"
  if [ "$(manifest_checksum "$component")" != "$before" ]; then
    wait_for_successor "$component" "$old_pids"
    return
  fi
  case $changed in
    *' mounted '*) [ "$component" = etcd ] || restart "$component" ;;
  esac
}

# Pull the images first, so that no component is down while its image downloads.
phase preflight --ignore-preflight-errors=all
case $changed in
  *' etcd '*)
    if [ -e pki/etcd/ca.key ]; then
      rm -f pki/etcd/server.* pki/etcd/peer.*
      phase certs etcd-server
      phase certs etcd-peer
      rewrite etcd etcd local
    fi
    ;;
esac
case $changed in
  *' mounted '*)
    rm -f pki/apiserver.crt pki/apiserver.key
    phase certs apiserver
    ;;
esac
rewrite kube-apiserver control-plane apiserver
rewrite kube-controller-manager control-plane controller-manager
rewrite kube-scheduler control-plane scheduler
wait_for_components
keep_manifests
