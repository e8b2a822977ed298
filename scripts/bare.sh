#!/bin/sh
# bare.sh COMMAND…: runs a command as on a minimal Debian with Node.js and curl. Needs root and dpkg.
# A shorter PATH would hide nothing, because tsplay adds the usual directories to it. So a private mount namespace covers them.
set -eu
directories='/usr/local/sbin /usr/local/bin /usr/sbin /usr/bin'

if [ "${1:-}" = --inside ]; then
  root=$2
  shift 2
  mount --bind "$(command -v node)" "$root/usr/local/bin/node"
  for directory in $directories; do mount --rbind "$root$directory" "$directory"; done
  exec env -u CHROMIUM PATH="$(echo "$directories" | tr ' ' :)" "$@"
fi

root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
trap 'exit 143' HUP INT TERM
for directory in $directories; do mkdir -p "$root$directory"; done
# shellcheck disable=SC2016 # the fields of dpkg-query
dpkg-query -W -f '${Package} ${Priority} ${Essential}\n' | awk '$2 == "required" || $3 == "yes" { print $1 }' |
  xargs dpkg-query -L | sed -En 's,^(/usr)?(/s?bin/[^/]+)$,/usr\2,p' | sort -u | xargs cp -P --preserve=mode --parents -t "$root"
# awk and which are alternatives, which no package lists. The README asks for curl.
cp -L /usr/bin/awk /usr/bin/which /usr/bin/curl "$root/usr/bin"
touch "$root/usr/local/bin/node"
for program in npm npx; do ln -s "$(readlink -f "$(command -v "$program")")" "$root/usr/local/bin/$program"; done
unshare --mount sh "$0" --inside "$root" "$@"
