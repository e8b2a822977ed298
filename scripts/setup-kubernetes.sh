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
# Debian's registry for charts is only unpacked: its installation would start a server on all addresses.
if command -v apt-get >/dev/null 2>&1; then
  mkdir -p .lab-kubernetes/registry/lists/partial
  (
    cd .lab-kubernetes/registry
    set -- -qq -o "Dir::State::lists=$PWD/lists" -o "Dir::Cache=$PWD/lists" -o "APT::Sandbox::User=$(id -un)"
    apt-get "$@" update
    apt-get "$@" download docker-registry
    dpkg-deb -x docker-registry_*.deb .
    rm -r lists docker-registry_*.deb
  )
fi
cp scripts/setup-kubernetes.sh .lab-kubernetes/installed
