#!/bin/sh
# helm.sh SHA256 ARCHITECTURE: verifies the archive of Helm, installs its program, and deletes the archive.
set -eu
archive=/opt/tsplay-helm.tar.gz
staged=/usr/local/bin/.helm.tsplay
trap 'rm -f "$archive" "$staged"' EXIT
sum=$(sha256sum <"$archive")
if [ "${sum%% *}" != "$1" ]; then
  echo "the archive of Helm has the SHA-256 checksum ${sum%% *}, not $1: download it again" >&2
  exit 1
fi
tar -xzOf "$archive" "linux-$2/helm" >"$staged"
chmod 755 "$staged"
sync -d "$staged"
mv -f "$staged" /usr/local/bin/helm
