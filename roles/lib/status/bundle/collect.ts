import { shellScript } from 'tsplay/kit'

/**
 * Prints sections: a name, and then lines that begin with `|`. Each has at most 256 KiB, in whole lines.
 * The sections below `secrets/` only tell what to mask in the others.
 */
export const collectScript = shellScript(
  'kube-evidence',
  'probe',
  ['config', 'data', 'bin', 'limit'],
  `PATH=$bin:$PATH:/usr/local/bin:/usr/sbin:/sbin
section() {
  printf '\\n%s\\n' "$1"
  shift
  command -v "$1" >/dev/null 2>&1 || return 0
  { echo; timeout "$limit" "$@" 2>&1 </dev/null; } | tail -c 262144 | sed '1d; s/^/|/'
}
files() {
  kind=$1
  shift
  for file; do [ ! -f "$file" ] || section "$kind$file" tail -n 2000 "$file"; done
}
section versions.txt uname -a
section versions.txt sed -n 's/^PRETTY_NAME=//p' /etc/os-release
for program in k3s kubelet containerd crio docker; do section versions.txt "$program" --version; done
section host.txt date
section host.txt df -hP / /var/lib /var/log
section host.txt head -n 3 /proc/meminfo
section host.txt ip address
section host.txt ip route
for unit in k3s k3s-agent kubelet containerd crio docker tsplay-etcd; do
  if [ -d /run/systemd/system ] && [ "$(systemctl show -P LoadState "$unit")" != not-found ]; then
    section "settings/$unit.service" systemctl cat "$unit"
    section "logs/$unit.log" journalctl -q -u "$unit" -n 2000 -o short-iso --no-pager
    systemctl show -P EnvironmentFiles "$unit" | while read -r path _; do files secrets "$path"; done
  fi
  files logs "/var/log/$unit.log"
done
for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  files settings "/etc/kubernetes/manifests/$name.yaml"
  # The log of a crash belongs to the previous container.
  # shellcheck disable=SC2012 # the kubelet chooses these names
  ls -tr /var/log/pods/kube-system_"$name"-*/"$name"/*.log 2>/dev/null | tail -n 2 | while read -r path; do
    section "logs/$name.log" tail -n 1000 "$path"
  done
done
[ ! -f "$data/agent/containerd/containerd.log" ] || section logs/containerd.log tail -n 2000 "$data/agent/containerd/containerd.log"
files settings "$config/config.yaml" "$config"/config.yaml.d/*.yaml "$config/registries.yaml" /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env
files secrets "$config"/*.env "$config"/*token "$data/server/token" "$data/server/agent-token" /etc/rancher/node/password`,
)

/** Parses the script's output. Joins the sections of one name, and leaves out empty ones. */
export function sectionsOf(output: string): Map<string, string> {
  const sections = new Map<string, string>()
  let name = ''
  for (const line of output.split('\n'))
    if (line.startsWith('|')) sections.set(name, `${sections.get(name) ?? ''}${line.slice(1)}\n`)
    else name = line
  return sections
}
