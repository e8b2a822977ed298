#!/bin/sh
# npm run test:all [-- OPTION…]: runs the three tiers, with the slow tests and all scenarios. The options are those of test:real.
set -u
cd "$(dirname "$0")/.." || exit
sh scripts/setup-all.sh || exit 1
export TSPLAY_SLOW=1 TSPLAY_BUILT=1 TSPLAY_LAB_APK=1
status=0
TSPLAY_NO_SKIPS=1 npm test || status=1
TSPLAY_NO_SKIPS=1 npm run test:lab || status=1
npm run test:real -- --all "$@" || status=1
exit "$status"
