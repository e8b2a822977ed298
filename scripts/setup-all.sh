#!/bin/sh
# Installs all that the tests of CI need, so that none is skipped, and runs the build. Needs root, micromamba and the Python of .python-version.
set -u
cd "$(dirname "$0")/.." || exit
status=0
sh scripts/setup-kubernetes.sh &
kubernetes=$!
sh scripts/setup-ansible.sh &
ansible=$!
sh scripts/setup.sh &
build=$!
sh scripts/setup-tools.sh || status=1
# For the tests of the HTML report.
if ! command -v chromium >/dev/null && ! command -v google-chrome >/dev/null; then
  { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends chromium >/dev/null; } || status=1
fi
wait "$build" || status=1
wait "$kubernetes" || status=1
wait "$ansible" || status=1
exit "$status"
