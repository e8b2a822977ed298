# Disks and links: decides which paths hold data of k3s, and deletes them without crossing a mount point.

# /proc/mounts writes a space as \040, and printf %b needs \0040.
mount_points() {
  sed 's/\\/\\0/g' /proc/mounts | while read -r _ point _; do printf '%b\n' "$point"; done
}

# Resolves symlinks, so that a path can be compared with /proc/mounts. The data directory may be a symlink.
resolve_path() {
  readlink -f -- "$1" 2>/dev/null || printf '%s\n' "$1"
}
real_data=$(resolve_path "$data") real_kubelet=$(resolve_path "$root/var/lib/kubelet") real_pods=$(resolve_path "$root/var/lib/kubelet/pods")
[ -e "$data" ] || real_data=$(resolve_path "$location")

# Whether a mount point is a dedicated disk for k3s data. Such a disk is emptied instead of unmounted, because the next boot
# would otherwise mount the old data again.
is_data_disk() {
  case $1 in
    # The kubelet may have bind-mounted its directory onto itself.
    "$real_kubelet") [ "$(stat -c %d "$1")" != "$(stat -c %d "$1/..")" ] || grep -qs "^[^#]*[[:space:]]$1/*[[:space:]]" "$root/etc/fstab" ;;
    "$real_kubelet"/pods | "$root"/var/log/pods | "$root"/var/log/containers | "$root"/var/lib/cni) ;;
    "$root"/etc/rancher/k3s | "$root"/etc/rancher/node) ;;
    *)
      case ${1#"$real_data"/} in
        agent/containerd/*/*) return 1 ;;
        agent | agent/containerd | agent/containerd/* | data | storage) ;;
        server | server/db | server/db/etcd | server/db/etcd/* | server/tls | server/cred) ;;
        *) return 1 ;;
      esac
      ;;
  esac
}
disks=$(mount_points | while IFS= read -r point; do if is_data_disk "$point"; then printf '%s\n' "$point"; fi; done)

# contains_mount DIRECTORY POINTS: whether DIRECTORY is one of the mount points, or has one below it.
contains_mount() {
  [ -n "$2" ] && [ -d "$1" ] && [ ! -L "$1" ] || return 1
  parent=$(resolve_path "$1")
  while IFS= read -r point; do
    case $point/ in "$parent"/*) return 0 ;; esac
  done <<END
$2
END
  return 1
}

# The user's links from a directory of k3s to another disk.
links=$(
  for path in "$root"/var/lib/kubelet "$root"/var/lib/kubelet/pods "$root"/var/lib/cni "$root"/var/log/pods "$root"/var/log/containers; do
    if [ -L "$path" ] && [ -d "$path" ]; then printf '%s\n' "$path"; fi
  done
  for part in agent agent/containerd agent/images data storage server server/db server/db/etcd server/db/snapshots; do
    for path in "$data/$part" "$location/$part"; do
      if [ -L "$path" ] && [ -d "$path" ]; then printf '%s\n' "$path"; fi
    done
  done
)

# contains_link DIRECTORY: whether DIRECTORY is one of these links, or has one below it.
contains_link() {
  while IFS= read -r link; do
    case $link/ in "$1"/*) return 0 ;; esac
  done <<END
$links
END
  return 1
}

# Whether the target of a link evidently serves other purposes: a system or home directory, or the parent of other data of k3s.
is_shared_target() {
  target=$(resolve_path "$1")
  case ${target#"$root"} in /home/*/* | /var/lib/?* | /var/log/?*) ;; /home/* | /var/* | /usr/*) return 0 ;; /*/*) ;; *) return 0 ;; esac
  while IFS= read -r other; do
    case $other in '' | "$1" | "$1"/*) continue ;; esac
    case $(resolve_path "$other")/ in "$target"/*) return 0 ;; esac
  done <<END
$data
$links
END
  return 1
}

# Prints the paths that exist. A directory that contains a disk or one of the links is replaced by its entries. A disk or link
# at `storage`, and a link at `snapshots` or `images`, holds the user's data, and is not emptied.
deletable() {
  for path; do
    case $path in */lost+found) continue ;; esac
    if [ -L "$path" ] && contains_link "$path"; then
      case $path in */storage | */snapshots | */images) continue ;; esac
      if (is_shared_target "$path"); then (deletable "$path"/* "$path"/.[!.]* "$path"/..?*) | if_requested linked
      else (deletable "$path"/* "$path"/.[!.]* "$path"/..?*); fi
    elif contains_link "$path" || contains_mount "$path" "$disks"; then
      [ "$(resolve_path "$path")" = "$real_data/storage" ] || (deletable "$path"/* "$path"/.[!.]* "$path"/..?*)
    elif [ -e "$path" ] || [ -L "$path" ]; then printf '%s\n' "$path"; fi
  done
}

# Never deletes across a mount point, because mounted data may not belong to k3s.
remove_file() {
  if [ ! -d "$1" ]; then rm -f -- "$1"
  elif contains_mount "$1" "$(mount_points)"; then
    echo "not removed, because something is mounted below it: $1" >&2
  elif rm --help 2>&1 | grep -q one-file-system; then rm -rf --one-file-system -- "$1"
  else rm -rf -- "$1"; fi
}
