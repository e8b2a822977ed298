#!/bin/sh
# Usage: list-images.sh RELEASE REPOSITORY KUBEADM…
# Prints the images of a release with the first program that runs on the controller.
release=--kubernetes-version=$1 repository=--image-repository=$2
shift 2
for kubeadm; do
  if "$kubeadm" config images list "$release" "$repository" 2>/dev/null; then exit 0; fi
done
echo 'kubeadm does not run on this machine. To list the images, run it on a host:'
echo "kubeadm config images list $release $repository"
