#!/bin/sh
# Prints the packages that no repository provides.
# Usage: offered.sh RUNTIME_PACKAGE RUNTIME_PROGRAM OTHER_PACKAGE (either package may be empty)
PATH=$PATH:/usr/local/bin:/usr/sbin
if command -v "$2" >/dev/null; then set -- "$3"; else set -- "$1" "$3"; fi
for name; do
  [ -n "$name" ] || continue
  # Ignore dnf errors here: the installation will report them.
  if providers=$(dnf -q repoquery --whatprovides "$name" </dev/null 2>/dev/null) && [ -z "$providers" ]; then echo "unoffered $name"; fi
done
