#!/bin/sh
# Caches a binary's release with its size, inode and mtime, so that gathering facts does not have to run it.
# record-release.sh BINARY RECORD
set -eu
stamp=$(stat -Lc '%s %i %y' "$1")
release=$("$1" --version | sed -n '1s/^[^ ]* version \([^ ]*\).*/\1/p')
[ -n "$release" ] || exit 0
printf '%s %s\n' "$release" "$stamp" >"$2.new"
mv -f -- "$2.new" "$2"
