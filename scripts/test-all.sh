#!/bin/sh
# Runs the checks and tests of CI, the cases and files that test/nightly.ts adds, and three kubeadm servers.
# With TSPLAY_REAL_K3S=FOLDER, which holds two releases of k3s, it also runs the tests that need the real k3s.
set -u
cd "$(dirname "$0")/.." || exit
status=0
export TSPLAY_NIGHTLY=1
bash .ci/run || status=1
TSPLAY_BUILT=1 TSPLAY_NO_SKIPS=1 sh scripts/test.sh nightly || status=1
npm run test:kubeadm -- ha || status=1
if [ -n "${TSPLAY_REAL_K3S:-}" ]; then
  npm run test:real -- --k3s "$TSPLAY_REAL_K3S" || status=1
  for scenario in docker conformance; do
    npm run test:machines -- --k3s "$TSPLAY_REAL_K3S" "$scenario" || status=1
  done
else
  echo 'skipped: the real k3s; set TSPLAY_REAL_K3S to a folder with two releases' >&2
fi
exit "$status"
