#!/bin/sh
# npm run record [-- --new] [FILE…]: runs ansible-core and saves its results in test/recorded as reference output for the tests.
# Requires Python 3.15, and a lab for the module tests. --new records only new or changed cases; FILE selects the tests.
set -eu
export TSPLAY_SLOW=1
cd "$(dirname "$0")/.."
version=2.22
environment=${TSPLAY_ANSIBLE:-$PWD/.lab/ansible-$version}
[ -x "$environment/bin/ansible" ] || {
  python3 -m venv "$environment"
  "$environment/bin/pip" install --quiet "ansible-core==$version.*" passlib
}
PATH=$environment/bin:$PATH
TSPLAY_RECORD=$(python -c 'from ansible.release import __version__; print(__version__)')
export PATH TSPLAY_RECORD
if [ "${1-}" = --new ]; then
  export TSPLAY_RECORD_NEW=1
  shift
fi
if [ $# = 0 ]; then
  sh scripts/setup-ansible.sh
  # These need the collections.
  for record in test/recorded/*/record.py; do
    .lab-ansible/bin/python "$record"
  done
  sh scripts/setup-kubernetes.sh
  set -- test/unit/inventory/ansible.test.ts test/integration/python/same.test.ts test/integration/roles/kubernetes/same.test.ts test/e2e/language test/slow/modules/ansible.test.ts
fi
exec npx vitest run "$@"
