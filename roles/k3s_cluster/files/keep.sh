#!/bin/sh
# Backs up the files that tsplay may replace into a new directory, preserving their paths, and prints that directory.
# keep.sh CONFIG_DIR UNIT SYSTEMD_DIR DATA_DIR
set -eu
config=$1 unit=$2 unit_dir=$3 data=$4
backup_dir=$config/before-tsplay/$(date -u +%Y%m%dT%H%M%SZ)
mkdir -p "$config"
umask 077
rm -rf "$config/before-tsplay/new"
mkdir -p "$config/before-tsplay/new"
for file in "$config/config.yaml" "$config/config.yaml.d" "$config/registries.yaml" "$config/psa.yaml" "$config/files" \
  "$config/$unit.env" "/etc/init.d/$unit" "$data"/agent/etc/containerd/*.tmpl \
  "$unit_dir/$unit".service* "/etc/systemd/system/$unit".service*; do
  copy=$config/before-tsplay/new$file
  if [ ! -e "$file" ] || [ -e "$copy" ]; then continue; fi
  mkdir -p "${copy%/*}"
  cp -pRL "$file" "$copy"
done
mv "$config/before-tsplay/new" "$backup_dir"
sync -f "$backup_dir" 2>/dev/null || sync
echo "$backup_dir"
