#!/bin/sh
# Makes this server the only member of etcd: reset-etcd.sh K3S DATA_DIR ENVIRONMENT own|file|s3 SNAPSHOT ARGUMENTS...
# The data comes from the server itself (own), a local snapshot (file) or S3. ENVIRONMENT is the service's environment file,
# and ARGUMENTS are passed to `k3s server`. With s3, YAML from stdin is added to the configuration.
k3s=$1 data=$2 environment=$3 source=$4 snapshot=$5
shift 5

# Parse the environment file the way systemd does.
if [ -f "$environment" ]; then
  while IFS= read -r line; do
    case $line in
      '' | \#* | \;*) ;;
      [A-Za-z_]*=*)
        value=${line#*=}
        case $value in
          \"*\") value=${value#\"} value=${value%\"} ;;
          \'*\') value=${value#\'} value=${value%\'} ;;
        esac
        export "${line%%=*}=$value"
        ;;
    esac
  done <"$environment"
fi

umask 077
folder=$(mktemp -d "$data/tsplay-reset.XXXXXX") || exit 1
trap 'cd / && rm -rf -- "$folder"' EXIT
trap 'exit 143' HUP INT TERM

# Copy the configuration without the join URL, because this server is now the first one.
mkdir "$folder/config.yaml.d" || exit 1
for part in /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml /etc/rancher/k3s/config.yaml.d/*.yml; do
  [ -f "$part" ] || continue
  grep -vE "^[\"']?server[\"']?[[:space:]]*:" "$part" >"$folder/${part#/etc/rancher/k3s/}"
done
# Without a configured token, k3s uses the one in cred/passwd or generates one. Pass server/token, which matches the data.
if [ -s "$data/server/token" ]; then
  IFS= read -r K3S_TOKEN <"$data/server/token"
  export K3S_TOKEN="${K3S_TOKEN#K10*::server:}"
fi
unset K3S_URL
K3S_CONFIG_FILE=$folder/config.yaml
export K3S_CONFIG_FILE

# k3s writes this flag before resetting etcd, and would refuse to continue after an interruption.
rm -f -- "$data/server/db/reset-flag"
set -- "$@" --data-dir "$data" --cluster-reset
case $source in
  # If the configuration enables etcd-s3, k3s would look for the file in the bucket.
  own) set -- "$@" --etcd-s3=false ;;
  file)
    # Decompress the snapshot here, because many k3s releases look for a compressed snapshot in the wrong place.
    case $snapshot in
      *.zip)
        if command -v unzip >/dev/null 2>&1; then unzip -p "$snapshot" >"$folder/snapshot"; else gzip -dc <"$snapshot" >"$folder/snapshot"; fi || exit 1
        snapshot=$folder/snapshot
        ;;
    esac
    set -- "$@" --etcd-s3=false "--cluster-reset-restore-path=$snapshot"
    ;;
  s3)
    cat >"$folder/config.yaml.d/zz-tsplay-restore.yaml" || exit 1
    # The same releases append the full path to the snapshot directory. A symlink makes that doubled path resolve correctly.
    downloads=$folder/snapshots
    mkdir -p "$downloads${downloads%/*}" && ln -s "$downloads" "$downloads$downloads" && cd "$downloads" || exit 1
    set -- "$@" --etcd-s3=true "--etcd-snapshot-dir=$downloads" "--cluster-reset-restore-path=$snapshot"
    ;;
esac
"$k3s" server "$@" >"$folder/log" 2>&1
code=$?
[ "$code" -ne 0 ] || exit 0
echo 'k3s could not restore the data:' >&2
tail -n 15 "$folder/log" >&2
exit "$code"
