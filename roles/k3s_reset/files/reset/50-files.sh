# The files and directories of k3s.

# Prints an OpenRC service with its log and logrotate config. If the service is missing, those two files are not assumed to be k3s's.
openrc_files() {
  deletable "$root"/etc/runlevels/*/"$1"
  if [ -e "$root/etc/init.d/$1" ]; then
    deletable "$root/etc/logrotate.d/$1"
    should_keep logs || deletable "$root/var/log/$1.log"*
    deletable "$root/run/$1.pid" "$root/etc/init.d/$1"
  else
    deletable "$root/etc/logrotate.d/$1" "$root/var/log/$1.log" | if_requested settings
  fi
}

# Prints the paths to delete; a directory goes with its content. By default, k3s_reset_keep and k3s_reset_also are empty.
#   deletable PATH...              those that exist. A disk or link at `storage` keeps its data; other disks are emptied
#   should_keep WORD               k3s_reset_keep has the word
#   if_requested WORD              delete only if k3s_reset_also has the word
#   filter_shared, filter_plugin   by default, delete only if the host has no other Kubernetes distribution
files() {
  all_services | while IFS= read -r unit; do
    for folder in "$unit_dir" "$root/etc/systemd/system"; do
      deletable "$folder/$unit.service" "$folder/$unit.service.env" "$folder/$unit.service.d"
      [ "$folder" != "$root/etc/systemd/system" ] || break
    done
    openrc_files "$unit"
  done
  # Remove only symlinks to k3s: kubectl may have been installed separately.
  for tool in kubectl crictl ctr; do
    case $(readlink "$bin/$tool" 2>/dev/null) in
      k3s | "$bin/k3s") echo "$bin/$tool" ;;
    esac
  done
  deletable "$bin"/k3s "$bin"/k3s-killall.sh "$bin"/k3s-uninstall.sh "$bin"/k3s-agent-uninstall.sh
  should_keep releases || deletable "$bin"/k3s-v[0-9]*.[0-9]*.[0-9]*[+-]k3s[0-9]*
  deletable "$root"/run/k3s "$root"/run/flannel
  for folder in "$data" "$location"; do
    if is_data_dir "$folder"; then
      deletable "$folder"/agent "$folder"/storage "$folder"/data "$folder"/server "$folder"/tsplay-backup.* "$folder"/tsplay-restore.* "$folder"/tsplay-reset.*
    fi
    [ "$folder" != "$location" ] || break
  done
  deletable "$root"/var/lib/kubelet "$root"/var/lib/cni | filter_shared
  should_keep logs || deletable "$root"/var/log/pods "$root"/var/log/containers | filter_shared
  {
    for folder in default sysconfig conf.d; do deletable "$root/etc/$folder/k3s" "$root/etc/$folder/k3s-agent"; done
    deletable "$root"/etc/logrotate.d/k3s* "$root"/var/log/k3s*.log | grep -vE '/k3s(-agent)?(\.log)?$'
  } | if_requested settings
  {
    deletable "$root"/etc/cni/net.d "$root"/opt/cni/bin | if_requested cni
    deletable "$root"/etc/calico "$root"/var/lib/calico "$root"/var/log/calico "$root"/run/calico | if_requested calico
    deletable "$root"/var/lib/cilium "$root"/run/cilium "$root"/sys/fs/bpf/cilium "$root"/etc/cni/net.d/*-cilium.conf* | filter_plugin cilium
    should_keep password || deletable "$root"/etc/rancher/node
  } | filter_shared
  deletable "$root"/etc/rancher/k3s
}
