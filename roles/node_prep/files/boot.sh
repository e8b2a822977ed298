#!/bin/sh
# Adds the parameters that enable the memory cgroup to the kernel command line of a Raspberry Pi.
# Usage: boot.sh look|set ROOT FILE...
# Uses the first FILE that exists under ROOT ('' for the running system). `look` only reports; `set` also edits the file.
# Prints the path and "stays" or "changes". Exits with 3 if no FILE exists.
action=$1 root=$2
shift 2

# Detects the placeholder file that Debian leaves at the old path.
is_placeholder() {
  grep -q 'has moved to' "$1" && ! grep -q 'root=' "$1"
}

file=
for candidate; do
  if [ -f "$root$candidate" ] && ! is_placeholder "$root$candidate"; then
    file=$root$candidate
    break
  fi
done
[ -n "$file" ] || exit 3

wanted='cgroup_memory=1 cgroup_enable=memory'
render_edited() {
  awk -v wanted="$wanted" -v script="${file##*.}-${file##*/}" '
    function complete(line,    words, count, i, each, out, have) {
      count = split(line, words, " ")
      out = ""
      for (i = 1; i <= count; i++) {
        if (words[i] == "cgroup_disable=memory") continue
        have[words[i]] = 1
        out = out (out == "" ? "" : " ") words[i]
      }
      count = split(wanted, each, " ")
      for (i = 1; i <= count; i++) if (!(each[i] in have)) out = out " " each[i]
      return out
    }
    script == "txt-boot.txt" {
      if (!done && match($0, /^[ \t]*setenv[ \t]+bootargs[ \t]+"?/)) {
        head = substr($0, 1, RLENGTH); rest = substr($0, RLENGTH + 1); tail = ""
        if (head ~ /"$/) { sub(/"[ \t]*$/, "", rest); tail = "\"" }
        $0 = head complete(rest) tail
        done = 1
      }
      print; next
    }
    !done && NF > 0 && $0 !~ /^[ \t]*#/ { $0 = complete($0); done = 1 }
    { print }' "$file"
}

if [ "$(render_edited)" = "$(cat "$file")" ]; then
  echo "$file stays"
  exit 0
fi
echo "$file changes"
[ "$action" = set ] || exit 0
# Write a temporary file next to the target, then rename it. The file system may not support ownership, so cp -p may fail.
temp=$file.tsplay
trap 'rm -f -- "$temp"' EXIT
render_edited >"$temp" || exit 1
[ -s "$temp" ] || exit 1
cp -p -- "$file" "$file.before-tsplay" 2>/dev/null || cp -- "$file" "$file.before-tsplay" || exit 1
sync
mv -f -- "$temp" "$file" || exit 1
sync
if [ "${file##*/}" = boot.txt ] && [ -x "${file%/*}/mkscr" ]; then cd "${file%/*}" && ./mkscr; fi
