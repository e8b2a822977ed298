#!/bin/sh
# Replaces a server's SQLite data: replace-sqlite.sh DATA_DIR FILE SUFFIX. FILE is a tar archive or a copy of server/db.
# The previous data is kept as server/db.SUFFIX.
data=$1 file=$2 suffix=$3
staging_dir=$data/server/db.restored
rm -rf -- "$staging_dir"
mkdir -p -- "$staging_dir" || exit 1
if [ -d "$file" ]; then cp -a -- "$file" "$staging_dir/db"; else tar -C "$staging_dir" -xf "$file"; fi || exit 1
if [ -e "$data/server/db" ]; then
  # If an interrupted run has already moved the original data aside, do not overwrite it.
  if [ -e "$data/server/db.$suffix" ]; then
    if [ -d "$data/server/db/snapshots" ] && [ ! -e "$data/server/db.$suffix/snapshots" ]; then
      mv -- "$data/server/db/snapshots" "$data/server/db.$suffix/" || exit 1
    fi
    rm -rf -- "$data/server/db"
  else
    mv -- "$data/server/db" "$data/server/db.$suffix" || exit 1
  fi
fi
mv -- "$staging_dir/db" "$data/server/db" && rmdir "$staging_dir" || exit 1
# Keep old etcd snapshots in their original location, because a backup does not include them.
if [ -d "$data/server/db.$suffix/snapshots" ] && [ ! -e "$data/server/db/snapshots" ]; then
  mv -- "$data/server/db.$suffix/snapshots" "$data/server/db/snapshots"
fi
