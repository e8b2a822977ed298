#!/bin/sh
# Prints "update NAME VERSION" for each update to install, and "any NAME VERSION" for all updates, including held ones.
# Usage: pending.sh apt|dnf|yum keep|discard PATTERN...
# With discard, apt's package lists are refreshed in a temporary directory.
export LC_ALL=C
manager=$1 lists=$2
shift 2
dir=$(mktemp -d) || exit 1
trap 'rm -rf -- "$dir"' EXIT

list_apt_updates() {
  for pattern; do printf 'Package: %s\nPin: version *\nPin-Priority: -1\n\n' "$pattern"; done >"$dir/pins"
  [ ! -f /etc/apt/preferences ] || cat /etc/apt/preferences >>"$dir/pins"
  set -- -qq -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=
  if [ "$lists" = discard ]; then
    # Disable the host's apt hooks, which would write files.
    printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$dir/conf"
    chmod 755 "$dir" && mkdir -p "$dir/lists/partial" || return 1
    set -- "$@" -c "$dir/conf" -o "Dir::State::Lists=$dir/lists"
    apt-get "$@" -o APT::Update::Error-Mode=any update >&2 || return 1
  fi
  apt-get "$@" --simulate --with-new-pkgs upgrade >"$dir/any" &&
    apt-get "$@" -o "Dir::Etc::preferences=$dir/pins" --simulate --with-new-pkgs upgrade >"$dir/update" || return 1
  # Skip packages without an installed version: they are new dependencies.
  for kind in any update; do sed -n "s/^Inst \([^ ]*\) \[[^]]*\] (\([^ ]*\).*/$kind \1 \2/p" "$dir/$kind"; done
}

# check_rpm KIND OPTION...: check-update exits with 100 if there are updates, and wraps the row after a long package name.
check_rpm() {
  kind=$1
  shift
  "$manager" -q "$@" check-update >"$dir/$kind" || [ $? = 100 ] || return 1
  awk -v kind="$kind" '/^Obsoleting/ { exit } NF == 1 && getline rest { $0 = $0 rest }
    NF == 3 && sub(/\.[a-z0-9_]+$/, "", $1) { print kind, $1, $2 }' "$dir/$kind"
}

list_rpm_updates() {
  for pattern; do
    shift
    set -- "$@" "--exclude=$pattern"
  done
  check_rpm any --setopt='*.metadata_expire=0' && check_rpm update "$@"
}

if [ "$manager" = apt ]; then list_apt_updates "$@"; else list_rpm_updates "$@"; fi </dev/null
