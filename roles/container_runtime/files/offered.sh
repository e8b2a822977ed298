#!/bin/sh
# Prints the packages that no repository has. offered.sh RUNTIME_PACKAGE ITS_PROGRAM OTHER_PACKAGE; a package may be empty.
PATH=$PATH:/usr/local/bin:/usr/sbin
if command -v "$2" >/dev/null; then set -- "$3"; else set -- "$1" "$3"; fi
for name; do
  [ -n "$name" ] || continue
  # If dnf fails, the installation reports why.
  if found=$(dnf -q repoquery --whatprovides "$name" </dev/null 2>/dev/null) && [ -z "$found" ]; then echo "unoffered $name"; fi
done
