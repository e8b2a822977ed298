#!/bin/sh
# Replaces the SQLite data of a server: replace-sqlite.sh DATA_DIR FILE SUFFIX. FILE is a tar or a copy of server/db. The data from before
# is kept as server/db.SUFFIX.
data=$1 file=$2 suffix=$3
fresh=$data/server/db.restored
rm -rf -- "$fresh"
mkdir -p -- "$fresh" || exit 1
if [ -d "$file" ]; then cp -a -- "$file" "$fresh/db"; else tar -C "$fresh" -xf "$file"; fi || exit 1
if [ -e "$data/server/db" ]; then
  # After an interruption, the data that was moved first is the original.
  if [ -e "$data/server/db.$suffix" ]; then rm -rf -- "$data/server/db"; else mv -- "$data/server/db" "$data/server/db.$suffix" || exit 1; fi
fi
mv -- "$fresh/db" "$data/server/db" && rmdir "$fresh" || exit 1
# Snapshots from a time when the server used etcd are not part of a backup. They stay where they were.
if [ -d "$data/server/db.$suffix/snapshots" ] && [ ! -e "$data/server/db/snapshots" ]; then
  mv -- "$data/server/db.$suffix/snapshots" "$data/server/db/snapshots"
fi
