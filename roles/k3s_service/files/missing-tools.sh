#!/bin/sh
# missing-tools.sh DIRECTORY: prints the tools of k3s that are neither in DIRECTORY nor in /usr/bin. A dangling link is not missing.
for name in kubectl crictl ctr; do
  for path in "$1/$name" "/usr/bin/$name"; do
    if [ -e "$path" ] || [ -L "$path" ]; then continue 2; fi
  done
  echo "$name"
done
