#!/bin/sh
# Prints the names of the complete backups in a directory.
# Usage: list.sh DIRECTORY
for file in "$1"/????-??-??T??????Z/SHA256SUMS; do
  [ ! -e "$file" ] || basename "${file%/*}"
done
