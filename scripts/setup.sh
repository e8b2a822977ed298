#!/bin/sh
# Prepares a fresh clone: installs the npm packages and the Debian packages for the tests, and runs the build.
# Skips packages that are already installed, and lists any that it cannot install.
set -eu
cd "$(dirname "$0")/.."

major=$(node --version 2>/dev/null | sed 's/^v\([0-9]*\).*/\1/')
if [ "${major:-0}" -lt 20 ]; then
  echo "missing: Node.js 20 or newer (found: $(node --version 2>/dev/null || echo none))" >&2
  exit 1
fi

# The shells that scripts are tested under, shellcheck, xmllint, age for sops, and the programs that the stat and disk modules and backups run.
missing_packages='' apt=''
for pair in shellcheck:shellcheck busybox:busybox-static dash:dash xmllint:libxml2-utils \
  zsh:zsh fish:fish file:file parted:parted mkfs.ext4:e2fsprogs mkfs.xfs:xfsprogs sqlite3:sqlite3 age-keygen:age; do
  PATH=$PATH:/usr/sbin:/sbin command -v "${pair%%:*}" >/dev/null 2>&1 || missing_packages="$missing_packages ${pair#*:}"
done
if [ -n "$missing_packages" ]; then
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
    # shellcheck disable=SC2086 # a list of words
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing_packages >/dev/null; } &
    apt=$!
  else
    echo "missing, so their tests are skipped:$missing_packages (Debian packages; installed here only as root)" >&2
  fi
fi

if ! cmp -s package-lock.json node_modules/.tsplay-lock 2>/dev/null; then
  npm ci --ignore-scripts --no-audit --no-fund
  cp package-lock.json node_modules/.tsplay-lock
fi

npm run --silent build
[ -z "$apt" ] || wait "$apt"
