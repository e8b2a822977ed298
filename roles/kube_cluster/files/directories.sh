#!/bin/sh
# Lists the volumes in a directory of the local-path provisioner: directories.sh DIRECTORY
# Prints "deleted PATH" for each one that a reset deletes, and "kept PATH" for each one behind a link or on its own disk.
is_separate() {
  [ -L "$1" ] || grep -qF " $(readlink -f -- "$1" | sed 's/ /\\040/g') " /proc/mounts
}
fate=deleted
if is_separate "$1"; then fate=kept; fi
for path in "$1"/*; do
  case $path in */lost+found) continue ;; esac
  [ -e "$path" ] || continue
  if is_separate "$path"; then printf 'kept %s\n' "$path"; else printf '%s %s\n' "$fate" "$path"; fi
done
