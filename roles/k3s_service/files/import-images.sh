#!/bin/sh
# Imports image archives into an external container runtime, skipping those that are already imported.
# import-images.sh docker|containerd|crio ARCHIVE...
runtime=$1
shift
PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin
export PATH
has_command() { command -v "$1" >/dev/null 2>&1; }
# Decompresses an archive to stdout, because some versions of docker and podman cannot read zstd.
unpack() {
  case $1 in
    *.zst) if has_command zstd; then zstd -dcq -- "$1"; else cat -- "$1"; fi ;;
    *.gz) gzip -dc -- "$1" ;;
    *) cat -- "$1" ;;
  esac
}
# Prefers the ctr beside containerd. The first ctr in PATH may be that of k3s, and the CRI plugin of containerd 1.7 does not see its imports.
run_ctr() {
  ctr=$(dirname "$(command -v containerd)")/ctr
  has_command containerd && [ -x "$ctr" ] || ctr=ctr
  "$ctr" --address /run/containerd/containerd.sock --namespace k8s.io "$@"
}
import() {
  case $runtime in
    docker) unpack "$1" | docker load ;;
    containerd) run_ctr images import "$1" ;;
    crio) unpack "$1" | podman load ;;
  esac
}
if [ "$runtime" = crio ] && ! has_command podman; then
  echo 'CRI-O cannot import the images of airgap_dir: add podman to node_prep_packages. With a registry, delete the archives' >&2
  exit 1
fi
for archive; do
  size_and_mtime=$(stat -c '%s %Y' "$archive") || exit 1
  marker=$archive.imported
  if [ "$(cat "$marker" 2>/dev/null)" = "$runtime $size_and_mtime" ]; then continue; fi
  if output=$(import "$archive" 2>&1); then
    echo "$runtime $size_and_mtime" >"$marker" || exit 1
    echo "imported $archive"
  else
    echo "$runtime cannot import $archive: $(echo "$output" | tail -n 1)" >&2
    exit 1
  fi
done
