#!/bin/sh
# Tests the guards by mutation: run.sh [SUBJECT...]. subjects.json lists the code and the unit tests of each subject.
# Installs Stryker into .lab-stryker/ first, because it has over a hundred packages that nothing else needs.
set -eu
cd "$(dirname "$0")/../.."

version=10.3.0
if [ ! -e ".lab-stryker/$version" ]; then
  rm -rf .lab-stryker
  # Its peer is the vitest of this repository.
  npm install --prefix .lab-stryker --legacy-peer-deps --ignore-scripts --no-audit --no-fund --save-exact \
    "@stryker-mutator/core@$version" "@stryker-mutator/vitest-runner@$version"
  : >".lab-stryker/$version"
fi

# shellcheck disable=SC2046 # the names are words
[ $# -gt 0 ] || set -- $(node -p 'Object.keys(require("./scripts/mutation/subjects.json")).join(" ")')
for subject; do
  TSPLAY_SUBJECT=$subject .lab-stryker/node_modules/.bin/stryker run scripts/mutation/stryker.config.mjs
done
