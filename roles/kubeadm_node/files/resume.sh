#!/bin/sh
# Waits until the control plane runs from its restored files. A component that accepted the new ones still looks healthy.
# Usage: resume.sh RESTORED_PATH...
stale=
for component in $(components); do
  case "$component $* " in
    *"/manifests/$component.yaml "* | etcd*/pki/etcd/* | kube-*/pki/tsplay\ * | kube-apiserver*/pki/apiserver.*) stale="$stale $component" ;;
  esac
done
# shellcheck disable=SC2086 # a list of words
[ -z "$stale" ] || restart $stale
wait_for_components
[ -z "$(components)" ] || wait_for_leaders
