#!/bin/sh
# Moves the old cluster's data aside, leaving local snapshots in place: aside.sh DATA_DIR SUFFIX db|tls|cred...
# Safe to rerun after an interruption: data that was already moved is never overwritten.
data=$1 suffix=$2
shift 2
cd "$data/server" || exit 1
for name in "$@"; do
  if [ -e "$name" ] && [ ! -e "$name.$suffix" ]; then mv -- "$name" "$name.$suffix" || exit 1; fi
done
if [ -d "db.$suffix/snapshots" ] && [ ! -e db/snapshots ]; then
  mkdir -p db && chmod 700 db && mv -- "db.$suffix/snapshots" db/snapshots || exit 1
fi
