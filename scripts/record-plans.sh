#!/bin/sh
# npm run record:plans [-- k3s | kubeadm]: rewrites the plans in test/recorded/plans. Default: both distributions.
set -eu
cd "$(dirname "$0")/.."
export UPDATE_SNAPSHOT=1 TSPLAY_LABS=1
[ $# -gt 0 ] || set -- k3s kubeadm
for distribution; do
  case $distribution in
    k3s) TSPLAY_SLOW=1 sh scripts/test.sh lab clusters/recorded-plans ;;
    kubeadm) sh scripts/test.sh real kubeadm-plans ;;
    *)
      echo "there is no distribution '$distribution'; choose k3s or kubeadm" >&2
      exit 2
      ;;
  esac
done
