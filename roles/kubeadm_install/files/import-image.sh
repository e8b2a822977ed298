#!/bin/sh
# Imports an image archive into the container runtime, and replaces the archive with an empty marker file.
# Usage: import-image.sh RUNTIME DIRECTORY ARCHIVE MARKER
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
