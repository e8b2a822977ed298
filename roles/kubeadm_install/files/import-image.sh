#!/bin/sh
# Imports an archive into the container runtime, and replaces it with an empty file that records this.
# import-image.sh RUNTIME DIRECTORY ARCHIVE RECORD
set -e
cd "$2"
case $1 in
  containerd) ctr --namespace k8s.io images import "./$3" ;;
  docker) docker load --input "./$3" ;;
  crio)
    command -v podman >/dev/null || { echo 'CRI-O cannot import images by itself: add podman to node_prep_packages' >&2; exit 1; }
    podman load --input "./$3"
    ;;
esac
rm -f -- "$3" "$3"-*
: >"./$4"
