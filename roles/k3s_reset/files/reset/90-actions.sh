# look     prints one item per line: "KIND NAME", or "left WORD NAME" for an item that is removed only if `also` contains WORD.
# remove   removes those items, and prints any that remain. k3s must already be stopped.
# stop     stops the services, and `disable` disables them. `network` removes only interfaces and rules. k3s_service uses these three.
# $data is the data directory of k3s, and $location is k3s_server_location. The prefix "asked" marks an item that `also` selects.

look() {
  all_services | while IFS= read -r unit; do
    if is_running "$unit"; then echo "service $unit"; fi
  done
  kinds='files settings interfaces rules tables sets'
  if [ "$has_k3s" = yes ]; then kinds="$kinds processes slices mounts routes"; fi
  for kind in $kinds; do
    "$kind" | sed "s/^asked //; /^left /!s|^|$kind |"
  done
}

remove() {
  mkdir -p "$root/etc/rancher"
  for folder in "$data" "$location"; do
    if is_data_dir "$folder" && ! grep -qsxF -e "$folder" "$reset_marker"; then printf '%s\n' "$folder" >>"$reset_marker"; fi
  done
  [ -e "$reset_marker" ] || : >"$reset_marker"
  k3s_units=$(all_services)
  remove_cilium_interfaces
  # shellcheck disable=SC2046 # lists of numbers
  kill -9 $(with_descendants $(removable processes)) 2>/dev/null
  removable slices | while read -r slice; do with_timeout systemctl stop "$slice"; done
  removable mounts | while IFS= read -r path; do
    with_timeout umount "$path" 2>/dev/null || with_timeout umount -l "$path" || echo "still mounted: $path"
    case $path in /run/netns/cni-*) ip netns delete "${path##*/}" 2>/dev/null ;; esac
  done
  remove_network
  # shellcheck disable=SC2086 # its words
  removable settings | while read -r setting; do restore_setting $setting; done
  removable files | while IFS= read -r path; do remove_file "$path"; done
  if has_systemd; then
    systemctl daemon-reload 2>/dev/null
    # shellcheck disable=SC2086 # a list of names
    systemctl reset-failed $k3s_units 2>/dev/null
  fi
}

# Deletes the in-progress marker and the directories that are now empty.
finish() {
  for folder in "$data" "$location"; do
    # tsplay links the data directory only to k3s_server_location. Any other link is the user's.
    if [ "$(readlink "$folder")" = "$location" ] && grep -qxF -e "$folder" "$reset_marker"; then rm -f -- "$folder"; else rmdir -- "$folder"; fi
  done
  rm -f -- "$reset_marker"
  rmdir "$root/etc/rancher" "$root/var/lib/rancher"
  [ "$has_k3s$has_other_kubelet" = yesno ] || return
  find "$root/usr/libexec/kubernetes" -depth -type d -exec rmdir {} \;
  # Remove the kubectl cache, unless root's .kube directory contains anything else.
  if [ "$(ls -A "$root/root/.kube")" = cache ]; then remove_file "$root/root/.kube"; fi
  # Remove the sockets of the embedded containerd, unless another runtime is running: it uses the same directories.
  if ! grep -qsE '^(containerd|crio|dockerd)' /proc/[0-9]*/comm; then
    remove_file "$root/run/containerd"
    remove_file "$root/run/nri"
  fi
} 2>/dev/null

case $action in
  look) look; exit 0 ;;
  remove)
    remove >&2
    remaining=$(look | grep -v '^left ')
    if [ -n "$remaining" ]; then printf '%s\n' "$remaining"; else finish; fi
    exit 0
    ;;
  stop) stop_services && remove_cilium_interfaces ;;
  disable) disable_services ;;
  network) remove_network ;;
  *) printf 'unknown action: %s\n' "$action" >&2; exit 2 ;;
esac
