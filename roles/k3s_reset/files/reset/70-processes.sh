# The processes, mounts and cgroups of k3s and its pods.

# Prints the PIDs of k3s, the binaries it unpacked, and its container shims. Scans in bulk, because a host has hundreds of processes.
processes() {
  {
    grep -ls containerd-shim /proc/[0-9]*/cmdline | while read -r file; do
      case $(tr '\0' ' ' 2>/dev/null <"$file") in
        "$data"/*containerd-shim*) process=${file#/proc/} && echo "${process%/cmdline}" ;;
      esac
    done
    # shellcheck disable=SC2012 # the names are numbers
    ls -l /proc/[0-9]*/exe 2>/dev/null | while IFS= read -r line; do
      case ${line#* -> } in
        "$real_data"/data/*/bin/* | "$data"/data/*/bin/* | "$location"/data/*/bin/* | "$bin"/k3s | "$bin/k3s (deleted)")
          process=${line%/exe -> *} && echo "${process##*/}"
          ;;
      esac
    done
  } | sort -u
}

mounts() {
  mount_points | while IFS= read -r path; do
    if is_data_disk "$path"; then continue; fi
    case $path in
      /run/k3s | /run/k3s/* | "$real_data"/agent/* | "$real_data"/data/* | "$real_data"/server/* | "$real_data"/storage/*) printf '%s\n' "$path" ;;
      "$real_kubelet" | "$real_kubelet"/* | "$real_pods"/* | /run/netns/cni-*) printf '%s\n' "$path" | filter_shared ;;
      /run/calico/*) printf '%s\n' "$path" | filter_plugin calico ;;
      /run/cilium/*) printf '%s\n' "$path" | filter_plugin cilium ;;
    esac
  done | LC_ALL=C sort -r
}

# Stopping kubepods.slice also stops its child slices.
slices() {
  if has_systemd && systemctl is-active --quiet kubepods.slice; then echo kubepods.slice | filter_shared; fi
}

# Prints the given PIDs and all their descendants. In /proc/PID/stat, the command name in parentheses may contain any character.
with_descendants() {
  table=$(cat /proc/[0-9]*/stat 2>/dev/null | sed 's/^\([0-9]*\) (.*) [^ ]* \([0-9]*\) .*/\1 \2/')
  found=" $* "
  grew=yes
  while [ "$grew" = yes ]; do
    grew=no
    while read -r process parent; do
      case $found in *" $process "*) continue ;; esac
      case $found in *" $parent "*) found="$found$process " grew=yes ;; esac
    done <<END
$table
END
  done
  echo "$found"
}
