#!/bin/sh
# Verifies and unpacks a release.
# Usage: install.sh RELEASE ARCHIVE
cd /opt/tsplay-etcd/download || exit
grep -F "  $2" SHA256SUMS | sha256sum --check
rm -rf new "../$1"
mkdir new
tar -xzf "$2" -C new --strip-components=1 --no-same-owner
new/etcd --version
mv new "../$1"
cd ..
rm -rf download
