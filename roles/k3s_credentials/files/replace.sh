#!/bin/sh
# Replaces the token everywhere k3s reads it on this host: config.yaml, config.yaml.d, the unit with its drop-ins and
# environment, any token-file that they refer to, and server/token. A K10…::server: prefix is preserved.
# replace.sh look|write UNIT UNITS_DIR DATA_DIR
# Reads two lines from stdin: the old and the new text. Both are literal, except that the old text K10 matches any CA hash.
# Only token settings are changed, and systemd is reloaded if a unit changes. `look` prints the files that would change.
# `write` prints only "changed", because the output of a no_log task is redacted from then on, and would hide the file names.
action=$1 unit=$2 unit_dir=$3 data=$4
config=/etc/rancher/k3s
reload=no wrote=no
umask 077
IFS= read -r OLD && IFS= read -r NEW || exit 1
if [ -z "$OLD" ] || [ -z "$NEW" ]; then
  echo 'a token is empty' >&2
  exit 1
fi
export OLD NEW

# with_new_token FILE WHOLE: prints FILE with the token replaced. With WHOLE=yes, all lines are searched; otherwise only token settings
# in YAML, environment files and command lines, where the value may be on the next line. agent-token is not affected.
with_new_token() {
  WHOLE=$2 awk '
    BEGIN { old = ENVIRON["OLD"]; new = ENVIRON["NEW"]; whole = ENVIRON["WHOLE"] }
    {
      given = whole == "yes" || follows || $0 ~ /^[ \t]*["\47]?token["\47]?[ \t]*:/ || $0 ~ /K3S_TOKEN=/ ||
        $0 ~ /(^|[ \t"\47])--token(["\47]?[ \t=]|["\47]?$)/
      follows = $0 ~ /(^|[ \t"\47])--token["\47]?[ \t]*\\?$/
      line = $0
      if (given) {
        out = ""
        last = ""
        while (old == "K10" && match(line, /K10[0-9a-f]+::/)) {
          out = out substr(line, 1, RSTART - 1) new "::"
          line = substr(line, RSTART + RLENGTH)
        }
        while (old != "K10" && (at = index(line, old)) > 0) {
          before = at == 1 ? last : substr(line, at - 1, 1)
          after = substr(line, at + length(old), 1)
          # Skip a match inside a longer word.
          inside = before ~ /[A-Za-z0-9_.-]/ || after ~ /[A-Za-z0-9_.-]/
          out = out substr(line, 1, at - 1) (inside ? old : new)
          last = substr(old, length(old), 1)
          line = substr(line, at + length(old))
        }
        line = out line
      }
      print line
    }' "$1"
}

update_file() {
  [ -f "$1" ] || return 0
  # A temporary copy would contain the new token, so create one only if the file changes, and never for `look`.
  with_new_token "$1" "$2" | cmp -s - "$1" && return 0
  if [ "$action" != write ]; then
    echo "$1"
    return 0
  fi
  temporary=$1.tsplay-$$
  if ! { cp -p -- "$1" "$temporary" && with_new_token "$1" "$2" >"$temporary"; }; then
    rm -f -- "$temporary"
    exit 1
  fi
  case $1 in "$unit_dir"/*) reload=yes ;; esac
  sync -f "$temporary" 2>/dev/null || sync
  mv -f -- "$temporary" "$1" || exit 1
  wrote=yes
}

token_files_in() {
  sed -nE "s/^[[:space:]]*([\"']?token-file[\"']?[[:space:]]*:|K3S_TOKEN_FILE=)[[:space:]]*[\"']?([^\"']*)[\"']?[[:space:]]*\$/\\2/p" "$1"
}

for file in "$config/config.yaml" "$config"/config.yaml.d/*.yaml "$config"/config.yaml.d/*.yml \
  "$unit_dir/$unit.service" "$unit_dir/$unit.service.env" "$unit_dir/$unit.service.d"/*.conf \
  "$config/$unit.env" "/etc/init.d/$unit" "/etc/default/$unit" "/etc/sysconfig/$unit"; do
  [ -f "$file" ] || continue
  update_file "$file" no
  token_file=$(token_files_in "$file" | head -n 1)
  if [ -n "$token_file" ]; then update_file "$token_file" yes; fi
done
# A server without a configured token reads it from server/token.
if [ "$unit" = k3s ]; then update_file "$data/server/token" yes; fi
if [ "$reload" = yes ] && [ -d /run/systemd/system ]; then systemctl daemon-reload || exit 1; fi
if [ "$wrote" = yes ]; then echo changed; fi
