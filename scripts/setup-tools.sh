#!/bin/sh
# Installs the Debian packages without which some tests are skipped. Without root or apt, it only lists the missing ones.
set -eu

# The shells that scripts are tested under, shellcheck, xmllint, age for sops, and the programs that the stat and disk modules and backups run.
missing=''
for pair in shellcheck:shellcheck busybox:busybox-static dash:dash xmllint:libxml2-utils \
  zsh:zsh fish:fish file:file parted:parted mkfs.ext4:e2fsprogs mkfs.xfs:xfsprogs sqlite3:sqlite3 age-keygen:age; do
  PATH=$PATH:/usr/sbin:/sbin command -v "${pair%%:*}" >/dev/null 2>&1 || missing="$missing ${pair#*:}"
done
[ -n "$missing" ] || exit 0
if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
  apt-get update -qq
  # shellcheck disable=SC2086 # a list of words
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null
else
  echo "missing, so their tests are skipped:$missing (Debian packages; installed here only as root)" >&2
fi
