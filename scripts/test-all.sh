#!/bin/sh
# npm run test:all [-- PART…]: runs .ci/run and then all parts, or only the given parts. --list prints their names.
# The parts with the real k3s need TSPLAY_REAL_K3S, a directory with two releases.
set -u
cd "$(dirname "$0")/.." || exit

# Each row has the name of a part, a project of vitest.config.ts, and its arguments. A part is a job of the nightly workflow.
parts='unit unit
unit processes
unit integration
lab smoke
lab lab
nightly nightly
kubeadm kubeadm nightly ubuntu dns schedule absent
kubeadm-ha kubeadm ha --plans
kubeadm-etcd kubeadm external-ca etcd
kubeadm-objects kubeadm objects
vm-kubeadm vm kubeadm
vm-nested vm nested
k3s-single real single init airgap database
k3s-single real single --steps create,dns,upgrade,dnsKept
k3s-ha real ha split
k3s-apply real apply broken absent
k3s-random real random
k3s-objects real defaults objects
k3s-network network
k3s-machines machines docker conformance
k3s-vm vm k3s'
names=$(echo "$parts" | cut -d ' ' -f 1 | uniq)

if [ "${1-}" = --list ]; then
  echo "$names"
  exit
fi
for name; do
  echo "$names" | grep -qxF -- "$name" || { printf 'there is no part %s; choose from:\n%s\n' "$name" "$names" >&2; exit 1; }
done

status=0
if [ $# = 0 ]; then
  bash .ci/run || status=1
  # shellcheck disable=SC2086 # a list of words
  set -- $names
elif [ "${TSPLAY_BUILT:-}" != 1 ]; then
  sh scripts/setup-all.sh || exit 1
fi
export TSPLAY_NIGHTLY=1 TSPLAY_BUILT=1 TSPLAY_LAB_APK=1 TSPLAY_NO_SKIPS=1

# run PART PROJECT [ARGUMENT…]
run() {
  part=$1 project=$2
  shift 2
  case $part:${TSPLAY_REAL_K3S:-} in
    k3s-*:) echo "skipped: $part; set TSPLAY_REAL_K3S to a directory with two releases of k3s" >&2 ;;
    k3s-*) npx tsx test/run.ts "$project" -- --k3s "$TSPLAY_REAL_K3S" "$@" ;;
    *) npx tsx test/run.ts "$project" -- "$@" ;;
  esac
}

for name; do
  while read -r row; do
    # shellcheck disable=SC2086 # a list of words
    [ "${row%% *}" != "$name" ] || run $row </dev/null || status=1
  done <<END
$parts
END
done
exit "$status"
