#!/bin/sh
# Prints the user's current and old copies of the k3s kubeconfig, recognized by having a single cluster on localhost.
# Also prints ~/.kube, last, if it contains nothing else.
cd ~/.kube 2>/dev/null || exit 0
has_other_files=no
for file in * .[!.]*; do
  [ -e "$file" ] || continue
  case $file in
    config | config.*~)
      if [ "$(grep -c '^ *server: ' "$file")" = 1 ] && grep -qE '^ *server: https://(127\.0\.0\.1|\[::1\]):' "$file"; then
        echo "$HOME/.kube/$file"
        continue
      fi
      ;;
  esac
  has_other_files=yes
done
if [ "$has_other_files" = no ]; then echo "$HOME/.kube"; fi
