#!/bin/sh
# Runs the CI checks and tests, the extra cases and files of test/nightly/, more kubeadm scenarios, and the virtual machines.
# If TSPLAY_REAL_K3S is set to a directory with two k3s releases, also runs the tests that need the real k3s.
set -u
cd "$(dirname "$0")/.." || exit
status=0
export TSPLAY_NIGHTLY=1
bash .ci/run || status=1
TSPLAY_BUILT=1 TSPLAY_NO_SKIPS=1 sh scripts/test.sh nightly || status=1
npm run test:kubeadm -- nightly ubuntu || status=1
npm run test:kubeadm -- ha --plans || status=1
npm run test:kubeadm -- dns schedule external-ca etcd objects || status=1
npm run test:vm -- kubeadm nested || status=1
if [ -n "${TSPLAY_REAL_K3S:-}" ]; then
  npm run test:real -- --k3s "$TSPLAY_REAL_K3S" || status=1
  npm run test:real -- --k3s "$TSPLAY_REAL_K3S" single --steps create,dns,upgrade,dnsKept || status=1
  npm run test:vm -- --k3s "$TSPLAY_REAL_K3S" k3s || status=1
  npm run test:network -- --k3s "$TSPLAY_REAL_K3S" || status=1
  npm run test:machines -- --k3s "$TSPLAY_REAL_K3S" docker conformance || status=1
else
  echo 'skipped: the real k3s; set TSPLAY_REAL_K3S to a folder with two releases' >&2
fi
exit "$status"
