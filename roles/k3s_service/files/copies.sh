#!/bin/sh
# `record` saves the metadata of verified copies. `compare` prints "same" if the metadata has not changed since.
# copies.sh record|compare RECORD STAMP FILE...   STAMP identifies the files on the controller.
action=$1 record=$2 stamp=$3
shift 3
state=$(echo "$stamp" && stat -c '%n %s %y %i %a %u %g' -- "$@" 2>/dev/null) || exit 0
if [ "$action" = record ]; then
  mkdir -p -- "${record%/*}" && printf '%s\n' "$state" >"$record.new" && mv -f -- "$record.new" "$record"
elif [ "$state" = "$(cat -- "$record" 2>/dev/null)" ]; then
  echo same
fi
