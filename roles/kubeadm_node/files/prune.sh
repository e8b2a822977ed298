#!/bin/sh
# prune.sh RELEASE
for folder in /opt/tsplay-kubeadm/v*; do
  [ "${folder##*/}" = "$1" ] || rm -rf -- "$folder"
done
