#!/bin/sh
# Moves a complete backup to its final name in one step, and prints that name. Backups of the same second get a numeric suffix.
# Usage: publish.sh STAGING_DIR NAME
cd "$1" && chmod 600 ./* && mkdir -m 700 .new && mv ./* .new/ || exit
previous=.new name=$2 count=1
while mv "$previous" "$name"; do
  # mv fails if another run has taken the name since the test.
  if [ ! -e "../$name" ] && mv "$name" ../; then
    cd .. && rmdir "$1" && printf '%s' "$name"
    exit
  fi
  [ -e "../$name" ] || break
  count=$((count + 1))
  previous=$name name=$2-$count
done
exit 1
