# Decides whether the items that all Kubernetes distributions create belong to k3s.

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

# Prints the items of one kind that are to be removed.
removable() {
  "$1" | grep -v '^left ' | sed 's/^asked //'
}
