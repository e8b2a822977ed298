#!/bin/sh
# Deletes the downloaded files of all other releases.
# Usage: prune.sh RELEASE
for folder in /opt/tsplay-kubeadm/v*; do
  [ "${folder##*/}" = "$1" ] || rm -rf -- "$folder"
done
