#!/bin/sh
# Usage: run.sh WORK MANIFESTS RUNTIME SECONDS IMAGE [OPTION OF DOCKER RUN]...
# Prints the exit code of the test, or "timeout", and then its lines of summary.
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

if ! timeout "$limit" docker wait "$name"; then
  docker stop "$name" >/dev/null
  echo timeout
fi
docker logs "$name" >"$work/results/output.log" 2>&1
grep -aE 'Ran [0-9]+ of [0-9]+ Specs|[0-9]+ Passed' "$work/results/output.log" | tail -n 20
