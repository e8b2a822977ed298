#!/bin/sh
# shellcheck disable=SC2317 # functions are called by the names of kinds
# Finds and removes k3s on this host: host.sh look|remove|stop|disable|network DATA_DIR LOCATION SYSTEMD_DIR BIN_DIR KEEP ALSO SECONDS [ROOT]
# `look` prints one item per line: "KIND NAME", or "left WORD NAME" for an item that is removed only if ALSO contains WORD.
# `remove` removes those items and prints any that remain. k3s must already be stopped.
# `stop` and `disable` act on the services, and `network` removes only interfaces and rules. The k3s_scripts role uses these three.
# KEEP and ALSO are comma-separated words, SECONDS is the timeout for unmounting, and ROOT is the system root (default /).
action=$1 data=$2 location=$3 unit_dir=$4 bin=$5 keep=,$6, also=,$7, timeout_seconds=$8 root=${9-}
record=$root/etc/rancher/k3s/.tsplay-host
# Lists the data directories while a removal is in progress. Deleted when the removal is complete.
reset_marker=$root/etc/rancher/.tsplay-reset
# On a host without iptables, k3s has made its rules with the programs that it bundles.
PATH=$PATH:/usr/sbin:/sbin:$data/data/current/bin:$data/data/current/bin/aux
# With prefer-bundled-bin, it has used them in any case. The host's iptables may have the other backend, and miss the rules.
if grep -qrsE "^[^#]*prefer-bundled-bin[\"']?(\$|[[:space:]]|[:=][[:space:]\"']*(true|True|yes|1))" "$root"/etc/rancher/k3s/config.yaml \
  "$root"/etc/rancher/k3s/config.yaml.d "$unit_dir"/k3s* "$root"/etc/init.d/k3s*; then
  PATH=$data/data/current/bin/aux:$PATH
fi

should_keep() {
  case $keep in *",$1,"*) return 0 ;; esac
  return 1
}

# if_requested WORD: prefixes each input line with "asked" (remove) if ALSO contains WORD, otherwise with "left WORD" (keep).
if_requested() {
  case $also in *",$1,"*) prefix='asked ' ;; *) prefix="left $1 " ;; esac
  while IFS= read -r found; do
    case $found in 'left '* | 'asked '*) printf '%s\n' "$found" ;; *) printf '%s\n' "$prefix$found" ;; esac
  done
}

# Runs a command with a timeout, because an unresponsive network file system would block it forever.
with_timeout() {
  if command -v timeout >/dev/null 2>&1; then timeout -s KILL "$timeout_seconds" "$@"; else "$@"; fi
}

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
existing() {
  for path; do
    case $path in */lost+found) continue ;; esac
    if [ -L "$path" ] && contains_link "$path"; then
      case $path in */storage | */snapshots | */images) continue ;; esac
      if (is_shared_target "$path"); then (existing "$path"/* "$path"/.[!.]* "$path"/..?*) | if_requested linked
      else (existing "$path"/* "$path"/.[!.]* "$path"/..?*); fi
    elif contains_link "$path" || contains_mount "$path" "$disks"; then
      [ "$(resolve_path "$path")" = "$real_data/storage" ] || (existing "$path"/* "$path"/.[!.]* "$path"/..?*)
    elif [ -e "$path" ] || [ -L "$path" ]; then printf '%s\n' "$path"; fi
  done
}

has_systemd() {
  [ -d "$root/run/systemd/system" ]
}

# Prints all services that run k3s, whatever their name. Other installers use k3s-node and k3s-NAME.
services() {
  for file in "$unit_dir"/*.service "$root"/etc/systemd/system/*.service; do
    # Join continuation lines before matching.
    if grep -qs k3s "$file" && sed -e ':a' -e '/\\$/{N;s/\\\n//;ta' -e '}' "$file" |
      grep -qE '^ExecStart=[-@:+!]*"?([^ ]*/)?k3s"?[[:space:]]+"?(server|agent)'; then
      file=${file##*/} && echo "${file%.service}"
    fi
  done
  for file in "$root"/etc/init.d/*; do
    if grep -qsE '^command=.*/k3s["'\'']?$' "$file"; then echo "${file##*/}"; fi
  done
}

# Always includes k3s and k3s-agent, because their drop-ins and environment files may outlive the unit.
all_services() {
  echo k3s
  echo k3s-agent
  services | sort -u | grep -vxE 'k3s(-agent)?'
}

# Whether a directory is a k3s data directory. It may also contain unrelated files.
is_data_dir() {
  for path in server/tls server/db server/token agent/etc agent/containerd agent/client-ca.crt data/current; do
    if [ -e "$1/$path" ]; then return 0; fi
  done
  grep -qsxF -e "$1" "$reset_marker"
}

# Whether k3s is or was installed. If not, Kubernetes files on this host may belong to another distribution.
if [ -e "$bin/k3s" ] || [ -e "$root/etc/rancher/k3s" ] || [ -e "$reset_marker" ] || is_data_dir "$data" || is_data_dir "$location" ||
  [ -n "$(services)" ]; then has_k3s=yes; else has_k3s=no; fi
# Detect another kubelet, which would share directories, interfaces and rules with k3s.
has_other_kubelet=no
for unit in kubelet rke2-server rke2-agent; do
  for folder in "$root"/etc/systemd/system "$root"/lib/systemd/system "$root"/usr/lib/systemd/system "$root"/usr/local/lib/systemd/system; do
    if [ -e "$folder/$unit.service" ] || [ -e "$root/etc/init.d/$unit" ]; then has_other_kubelet=yes; fi
  done
done

# Filters items common to all Kubernetes distributions. They are removed by default only if k3s is the only one on the host.
filter_shared() {
  if [ "$has_k3s" = no ]; then grep '^asked '
  elif [ "$has_other_kubelet" = yes ]; then if_requested kubelet
  else cat; fi
}

# Filters items created by a network plugin. They belong to k3s unless the host has another Kubernetes distribution.
filter_plugin() {
  if [ "$has_k3s$has_other_kubelet" = yesno ]; then cat; else if_requested "$1"; fi
}

# Prints an OpenRC service with its log and logrotate config. If the service is missing, those two files are not assumed to be k3s's.
openrc_files() {
  existing "$root"/etc/runlevels/*/"$1"
  if [ -e "$root/etc/init.d/$1" ]; then
    existing "$root/etc/logrotate.d/$1"
    should_keep logs || existing "$root/var/log/$1.log"*
    existing "$root/run/$1.pid" "$root/etc/init.d/$1"
  else
    existing "$root/etc/logrotate.d/$1" "$root/var/log/$1.log" | if_requested settings
  fi
}

files() {
  all_services | while IFS= read -r unit; do
    for folder in "$unit_dir" "$root/etc/systemd/system"; do
      existing "$folder/$unit.service" "$folder/$unit.service.env" "$folder/$unit.service.d"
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
  existing "$bin"/k3s "$bin"/k3s-killall.sh "$bin"/k3s-uninstall.sh "$bin"/k3s-agent-uninstall.sh
  should_keep releases || existing "$bin"/k3s-v[0-9]*.[0-9]*.[0-9]*[+-]k3s[0-9]*
  existing "$root"/run/k3s "$root"/run/flannel
  for folder in "$data" "$location"; do
    if is_data_dir "$folder"; then
      existing "$folder"/agent "$folder"/storage "$folder"/data "$folder"/server "$folder"/tsplay-backup.* "$folder"/tsplay-restore.* "$folder"/tsplay-reset.*
    fi
    [ "$folder" != "$location" ] || break
  done
  existing "$root"/var/lib/kubelet "$root"/var/lib/cni | filter_shared
  should_keep logs || existing "$root"/var/log/pods "$root"/var/log/containers | filter_shared
  {
    for folder in default sysconfig conf.d; do existing "$root/etc/$folder/k3s" "$root/etc/$folder/k3s-agent"; done
    existing "$root"/etc/logrotate.d/k3s* "$root"/var/log/k3s*.log | grep -vE '/k3s(-agent)?(\.log)?$'
  } | if_requested settings
  {
    existing "$root"/etc/cni/net.d "$root"/opt/cni/bin | if_requested cni
    existing "$root"/etc/calico "$root"/var/lib/calico "$root"/var/log/calico "$root"/run/calico | if_requested calico
    existing "$root"/var/lib/cilium "$root"/run/cilium "$root"/sys/fs/bpf/cilium "$root"/etc/cni/net.d/*-cilium.conf* | filter_plugin cilium
    should_keep password || existing "$root"/etc/rancher/node
  } | filter_shared
  existing "$root"/etc/rancher/k3s
}

# Prints the host changes to revert: files with fixed names, and the settings whose original values are in the record.
settings() {
  if should_keep host; then return; fi
  existing "$root"/etc/modules-load.d/tsplay-k3s.conf "$root"/etc/sysctl.d/90-tsplay-k3s.conf \
    "$root"/etc/NetworkManager/conf.d/tsplay-k3s.conf "$root"/etc/crio/crio.conf.d/99-tsplay-k3s.conf
  while read -r kind name value; do
    case $kind in
      sysctl)
        if [ "$(sysctl -n "$name" 2>/dev/null | tr '\t' ' ')" = "$value" ]; then continue; fi
        case $name in
          # Other bridges on the host may depend on these settings.
          *forward* | net.bridge.*) if has_bridges; then echo "$kind $name" | if_requested forwarding; else echo "$kind $name"; fi ;;
          *) echo "$kind $name" ;;
        esac
        ;;
      unit) systemctl is-enabled --quiet "$name" || echo "$kind $name" ;;
      boot)
        [ -f "$name.before-tsplay" ] || continue
        # If the file was edited after tsplay wrote it, keep both it and the backup for the user to review.
        if [ "$(sha256sum <"$name" | cut -d ' ' -f 1)" = "$value" ]; then echo "$kind $name"; else echo "$kind $name" | if_requested boot; fi
        ;;
      file | made)
        [ "$kind" = made ] || [ -f "$name.before-tsplay" ] || continue
        [ -e "$name" ] || continue
        # The file equals its backup if a run was interrupted before writing it.
        if [ "$(sha256sum <"$name" | cut -d ' ' -f 1)" = "$value" ] || cmp -s "$name" "$name.before-tsplay"; then echo "$kind $name"
        else echo "$kind $name" | if_requested runtime; fi
        ;;
    esac
  done 2>/dev/null <"$record"
}
has_bridges() {
  for path in /sys/class/net/*/bridge; do
    case $path in */cni0/bridge | */\*/bridge) ;; *) return 0 ;; esac
  done
  return 1
}
restore_setting() {
  case $1 in
    /*) rm -f -- "$1" ;;
    sysctl) sysctl -q -w "$2=$(sed -n "s|^sysctl $2 ||p" "$record")" ;;
    unit) systemctl enable --now "$2" ;;
    file) mv -f -- "$2.before-tsplay" "$2" ;;
    made) rm -f -- "$2" ;;
    boot)
      mv -f -- "$2.before-tsplay" "$2"
      if [ "${2##*/}" = boot.txt ] && [ -x "${2%/*}/mkscr" ]; then (cd "${2%/*}" && ./mkscr); fi
      ;;
  esac
  case $1 in */NetworkManager/*) systemctl reload NetworkManager ;; esac
}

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

interfaces() {
  for path in /sys/class/net/*; do
    link=${path##*/}
    case $link in
      cni0 | flannel.1 | flannel-v6.1 | kube-ipvs0 | flannel-wg | flannel-wg-v6) echo "$link" ;;
      nodelocaldns) echo "$link" | if_requested cni ;;
      cali* | vxlan.calico | vxlan-v6.calico) echo "$link" | filter_plugin calico ;;
      cilium_* | lxc_health | lxc????????????) echo "$link" | filter_plugin cilium ;;
      kube-bridge) echo "$link" | filter_plugin kube-router ;;
      weave) echo "$link" | if_requested weave ;;
      *) if [ -e "/sys/class/net/cni0/lower_$link" ]; then echo "$link"; fi ;;
    esac
  done | filter_shared
}

# Matches k3s rules by chain, jump target or comment prefix only, because unrelated rules may contain the same words elsewhere.
rules_pattern() {
  chains=
  case $has_k3s$has_other_kubelet$also in yesno* | yesyes*,kubelet,*) chains='|KUBE-|CNI-|FLANNEL-' ;; esac
  case $also in *,calico,*) chains="$chains|cali-" ;; esac
  case $has_k3s$has_other_kubelet$also in yesno* | *,cilium,*) chains="$chains|CILIUM_|OLD_CILIUM_" ;; esac
  case $also in *,weave,*) chains="$chains|WEAVE" ;; esac
  [ -n "$chains" ] || return
  comment=
  case $chains in *KUBE-*) comment='|--comment "?(flannel|KUBE-ROUTER)' ;; esac
  echo "^:(${chains#|})|-[Ajg] (${chains#|})$comment"
}

rules() {
  pattern=$(rules_pattern)
  [ -n "$pattern" ] || return
  for family in iptables ip6tables; do
    count=$("$family-save" 2>/dev/null | grep -cE -e "$pattern")
    if [ "${count:-0}" -gt 0 ]; then echo "$family"; fi
  done
}

tables() {
  for table in 'ip kube-proxy' 'ip6 kube-proxy' 'ip flannel-ipv4' 'ip6 flannel-ipv6'; do
    # shellcheck disable=SC2086 # two words
    if nft list table $table >/dev/null 2>&1; then echo "$table"; fi
  done | filter_shared
}

sets() {
  ipset list -n 2>/dev/null | while IFS= read -r set; do
    case $set in
      KUBE-* | inet6:KUBE-*) echo "$set" ;;
      cali*) echo "$set" | if_requested calico ;;
      kube-router-*) echo "$set" | if_requested kube-router ;;
    esac
  done | filter_shared
}

# With vpn-auth, k3s advertises the pod networks to Tailscale, replacing all other advertised routes.
routes() {
  if command -v tailscale >/dev/null 2>&1 && grep -qrsE 'vpn-auth|K3S_VPN_AUTH' "$root/etc/rancher/k3s" "$unit_dir"/k3s*; then echo tailscale; fi
  # With host-gw, the routes to the pods of other nodes use the host's own interface, so they outlast those of flannel.
  sed -n 's/^FLANNEL_\(IPV6_\)\{0,1\}NETWORK=//p' "$root/run/flannel/subnet.env" 2>/dev/null | tr , '\n' | while read -r network; do
    case $network in *:*/*) family=-6 ;; */*) family=-4 ;; *) continue ;; esac
    ip "$family" route show root "$network" | grep -vE ' (proto |dev flannel)' | sed -n 's/^\([^ ]* via [^ ]*\) .*/\1/p'
  done | filter_shared
}

is_running() {
  if has_systemd; then
    systemctl is-active --quiet "$1"
  else
    [ -e "$root/etc/init.d/$1" ] && rc-service "$1" status >/dev/null
  fi 2>/dev/null
}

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

# Prints the items of one kind that are to be removed.
removable() {
  "$1" | grep -v '^left ' | sed 's/^asked //'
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

# Never deletes across a mount point, because mounted data may not belong to k3s.
remove_file() {
  if contains_mount "$1" "$(mount_points)"; then
    echo "not removed, because something is mounted below it: $1" >&2
  elif rm --help 2>&1 | grep -q one-file-system; then rm -rf --one-file-system -- "$1"
  else rm -rf -- "$1"; fi
}

# Called first, as the k3s docs advise: without the Cilium agent, its interfaces can make the host unreachable.
remove_cilium_interfaces() {
  removable interfaces | grep '^cilium_' | while read -r link; do ip link delete "$link" 2>/dev/null; done
}

remove_network() {
  removable interfaces | while read -r link; do ip link delete "$link"; done
  # Reload all other rules unchanged, including their counters.
  removable rules | while read -r family; do
    "$family-save" -c | grep -vE -e "$(rules_pattern)" | "$family-restore" -c
  done
  # shellcheck disable=SC2086 # two words
  removable tables | while read -r table; do nft delete table $table; done
  removable sets | while IFS= read -r set; do ipset destroy "$set"; done
  removable routes | while read -r target _ gateway; do
    if [ "$target" = tailscale ]; then tailscale set --advertise-routes=; else ip route del "$target" via "$gateway"; fi
  done
}

stop_services() {
  services | sort -u | while IFS= read -r unit; do
    if has_systemd; then systemctl stop "$unit"; else rc-service "$unit" stop; fi || exit
  done
}

# Only systemd needs this: the OpenRC runlevel symlinks are removed with the other files.
disable_services() {
  if has_systemd; then services | sort -u | while IFS= read -r unit; do systemctl disable --quiet "$unit"; done; fi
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
  stop) stop_services && remove_cilium_interfaces; exit ;;
  disable) disable_services; exit ;;
  network) remove_network; exit ;;
esac
remove >&2
remaining=$(look | grep -v '^left ')
if [ -n "$remaining" ]; then printf '%s\n' "$remaining"; else finish; fi
exit 0
