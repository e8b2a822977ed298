#!/bin/sh
# Installs kube-apiserver, etcd, kubectl, Helm and sops from conda-forge into .lab-kubernetes/, for the tests of the Kubernetes modules.
set -eu
cd "$(dirname "$0")/.."

if cmp -s scripts/setup-kubernetes.sh .lab-kubernetes/installed; then exit 0; fi
if ! command -v micromamba >/dev/null 2>&1; then
  echo 'missing: micromamba, which installs kube-apiserver, etcd, kubectl, Helm and sops from conda-forge' >&2
  exit 1
fi

create() {
  prefix=$PWD/.lab-kubernetes/$1
  shift
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$@"
}

rm -rf .lab-kubernetes
create server kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16
create helm3 kubernetes-helm=3.19.0
create helm4 kubernetes-helm=4.2.0
create sops go-sops=3.13.1
cp scripts/setup-kubernetes.sh .lab-kubernetes/installed
