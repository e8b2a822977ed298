#!/bin/sh
# Records the original settings of a host before they are changed, so that a reset can restore them.
# Usage: remember.sh FILE LINE...
# A LINE is "sysctl KEY VALUE", "unit NAME", "boot PATH" or "file PATH SUM". An existing sysctl or unit entry is kept.
# SUM is the checksum of the content that tsplay writes. The original file is saved as PATH.before-tsplay; if there was
# none, the entry becomes "made PATH SUM". A file that the user has edited since is marked "changed", and is not restored.
file=$1
shift
umask 077
mkdir -p "${file%/*}" || exit 1
temp=$(mktemp "$file.XXXXXX") || exit 1
trap 'rm -f -- "$temp"' EXIT
if [ -f "$file" ]; then cat "$file" >"$temp" || exit 1; fi
# Succeeds if the file is missing, has the checksum, or still equals the original (a run was interrupted before writing it).
is_unmodified() { # PATH SUM
  [ ! -e "$1" ] || [ "$(sha256sum <"$1" | cut -d ' ' -f 1)" = "$2" ] || cmp -s "$1" "$1.before-tsplay"
}
for line; do
  # shellcheck disable=SC2086 # its words
  set -- $line
  case $1 in
    boot)
      grep -vF "boot $2 " "$temp" >"$temp.kept"
      mv -f -- "$temp.kept" "$temp"
      line="$line $(sha256sum <"$2" | cut -d ' ' -f 1)"
      ;;
    file)
      old_entry=$(grep -F " $2 " "$temp" | grep -E '^(file|made) ')
      case $old_entry in
        '') if [ -e "$2" ]; then cp -p -- "$2" "$2.before-tsplay" || exit 1; else line="made $2 $3"; fi ;;
        *) if is_unmodified "$2" "${old_entry##* }"; then line="${old_entry%% *} $2 $3"; else line="${old_entry%% *} $2 changed"; fi ;;
      esac
      grep -vE "^(file|made) $(printf '%s' "$2" | sed 's/[.[\*^$+?(){|]/\\&/g') " "$temp" >"$temp.kept"
      mv -f -- "$temp.kept" "$temp"
      ;;
    *) if grep -qE "^$1 $(printf '%s' "$2" | sed 's/[.[\*^$+?(){|]/\\&/g')( |\$)" "$temp"; then continue; fi ;;
  esac
  printf '%s\n' "$line" >>"$temp" || exit 1
done
sync -d "$temp" 2>/dev/null || sync
mv -f -- "$temp" "$file"
