#!/bin/sh
# npm test: everything from a fresh clone. The last line is `N passed, N failed, N skipped`.
set -eu
cd "$(dirname "$0")/.."
sh scripts/setup.sh
sh scripts/setup-kubernetes.sh || echo 'the tests with a real Kubernetes API server are skipped' >&2
exec npx tsx test/run.ts "$@"
