#!/bin/sh
# test.sh TIER [ARGUMENT…]: installs what a tier of tests needs, and runs it. With TSPLAY_BUILT=1, it installs nothing.
set -eu
cd "$(dirname "$0")/.."
if [ "${TSPLAY_BUILT:-}" != 1 ]; then
  sh scripts/setup.sh
  # Without an argument, `real` only lists its scenarios.
  case $* in
    lab* | real\ *)
      sh scripts/setup-tools.sh
      sh scripts/setup-kubernetes.sh || echo 'the tests with real Kubernetes are skipped' >&2
      ;;
    compare*) sh scripts/setup-ansible.sh ;;
  esac
fi
exec npx tsx test/run.ts "$@"
