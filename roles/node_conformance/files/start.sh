#!/bin/sh
# Usage: start.sh WORK MANIFESTS RUNTIME SECONDS IMAGE [OPTION OF DOCKER RUN]...
# Lists what the host has, and starts the container of the test.
set -eu
work=$1 manifests=$2 runtime=$3 limit=$4 image=$5
shift 5
name=tsplay-conformance
cri() { crictl --runtime-endpoint "$runtime" --image-endpoint "$runtime" --timeout 60s "$@"; }

# The lists of an interrupted run stay: they are from before its pods.
mkdir -p "$work"
chmod 700 "$work"
if [ ! -e "$work/listed" ]; then
  cri pods --quiet >"$work/pods"
  cri images --quiet >"$work/images"
  find "$manifests/" -mindepth 1 -maxdepth 1 >"$work/manifests"
  : >"$work/listed"
fi
docker rm --force --volumes "$name" >/dev/null 2>&1 || :
rm -rf "$work/results"
mkdir "$work/results"

if ! docker image inspect "$image" >/dev/null 2>&1; then
  echo "$image" >>"$work/pulled"
  docker pull --quiet "$image" >/dev/null
fi
docker run --detach --name "$name" --privileged --net=host --volume /:/rootfs --volume "$manifests:$manifests" \
  --volume "$work/results:/var/result" --env TEST_ARGS "$@" "$image" >/dev/null
echo $(($(date +%s) + limit)) >"$work/deadline"
