#!/bin/sh
# Checks an etcd snapshot or SQLite copy and prints the reason if it cannot be restored: check-data.sh FILE DATA_DIR TOKEN_OPTION
# Reads the token's password from stdin. Changes nothing.
file=$1 data=$2
export LC_ALL=C
IFS= read -r password
refuse() { echo "$1" && exit 0; }
content() {
  case $file in
    *.zip) if command -v unzip >/dev/null 2>&1; then unzip -p "$file"; else gzip -dc <"$file"; fi ;;
    *) if [ -d "$file" ]; then cat -- "$file"/state.db*; else cat -- "$file"; fi ;;
  esac 2>/dev/null
}
hex() { od -An -v -tx1 | tr -d ' \n'; }

size=$(content | wc -c)
[ "$size" -gt 0 ] || refuse 'is empty or cannot be read'

# A snapshot is a bbolt database, followed by its SHA-256.
if [ "$(content | head -c 20 | tail -c 4 | hex)" = edda0ced ]; then
  sum=$(content | head -c "$((size - 32))" | sha256sum)
  [ "${sum%% *}" = "$(content | tail -c 32 | hex)" ] || refuse 'is damaged: its checksum is wrong'
fi

# k3s stores the cluster's keys under a name that contains the hash of the token.
keys=$(content | tr -cs 'a-z0-9/' '\n' | grep -oE '/bootstrap/[0-9a-f]{12}')
case $keys:$file in
  :*/tsplay-restore/s3/*) refuse 'is damaged, or is not a snapshot of k3s' ;;
esac
case $keys in
  '' | *"/$(printf %s "$password" | sha256sum | cut -c 1-12)"*) ;;
  *) refuse "is encrypted with another token: give the token of that time with ${3:-snapshot_token_file}" ;;
esac

# k3s makes a temporary copy of the data when it starts.
needed=$((size * 2 / 1024))
free=$(df -Pk "$data/server" | awk 'NR == 2 { print $4 }')
[ "$free" -ge "$needed" ] || refuse "needs $needed KiB in $data/server, but $free KiB are free"
