#!/bin/sh
# Keeps the user's programs that tsplay's links would replace, as NAME.before-tsplay. Prints the copies. A reset puts them back.
# Usage: keep-programs.sh BIN_DIR NAME...
cd "$1" || exit 0
shift
for name; do
  case $(readlink "$name") in /opt/tsplay-kubeadm/*) continue ;; esac
  if [ -e "$name" ] && [ ! -e "$name.before-tsplay" ]; then
    cp -Pp -- "$name" "$name.tsplay-new" && mv -- "$name.tsplay-new" "$name.before-tsplay" || exit 1
    echo "$PWD/$name.before-tsplay"
  fi
done
