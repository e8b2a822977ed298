#!/bin/sh
# Prints the paths of the backups in a directory that have the CA of this server.
# Usage: own.sh DIRECTORY
[ -e /etc/kubernetes/pki/ca.crt ] || exit 0
ca=$(sed -n '/BEGIN/,/END/{/-----/!p;/END/q}' /etc/kubernetes/pki/ca.crt | base64 -d | sha256sum | cut -c 1-64)
for file in "$1"/????-??-??T??????Z/manifest.json; do
  ! grep -qsF "\"ca\":\"$ca\"" "$file" || echo "${file%/*}"
done
