#!/bin/sh
# Prints "retired" if the server has a token that was replaced earlier, as after the restore of an older backup.
# Usage: retired-token.sh SERVER_DIR
password() {
  sed 's/^K10[0-9a-f]*::[^:]*://' "$1" 2>/dev/null
}
# A change of the token saves the old one before it replaces it.
[ ! -e "$1/.tsplay-token-before" ] || exit 0
present=$(password "$1/token")
for file in "$1"/token-until-*; do
  if [ -n "$present" ] && [ "$(password "$file")" = "$present" ]; then echo retired && break; fi
done
