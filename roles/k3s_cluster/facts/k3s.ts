import { defineFacts } from 'tsplay'

/** `facts.k3s`: the installed release, the unit and its state, and three settings of config.yaml, which only root can read. */
export const k3s = defineFacts({
  script: `say k3s
k3s=$(command -v k3s || sed -n 's|^ExecStart=\\(/[^ ]*/k3s\\) .*|\\1|p' /etc/systemd/system/k3s*.service 2>/dev/null | head -n 1)
release=
for file in "\${k3s%/*}"/k3s-v*; do
  # Running the binary costs more than all other facts together. A file gets this name after its version was checked, so the
  # name counts unless the file was changed after the last start of k3s.
  # shellcheck disable=SC3012,SC3013 # dash, bash and busybox have both
  if [ "$file" -ef "$k3s" ] && [ /etc/rancher/k3s/.tsplay-loaded -nt "$file" ]; then release=\${file##*/k3s-}; fi
done
if [ -n "$release" ]; then echo "k3s version $release"
elif [ -n "$k3s" ]; then
  if has timeout; then timeout 10 "$k3s" --version 2>/dev/null; else "$k3s" --version 2>/dev/null; fi
fi
say k3s_config; grep -E '^(server|node-ip|flannel-iface): ' /etc/rancher/k3s/config.yaml 2>/dev/null
say k3s_service
for service in k3s k3s-node k3s-agent; do
  if [ -e "/etc/systemd/system/$service.service" ]; then
    echo "$service $(systemctl is-active "$service")"
  elif [ -e "/etc/init.d/$service" ]; then
    if rc-service "$service" status >/dev/null 2>&1; then echo "$service active"; else echo "$service inactive"; fi
  fi
done`,
  parse({ all, first }) {
    const [unit, state] = all('k3s_service')[0]?.split(' ') ?? []
    const setting = (key: string): string | null =>
      all('k3s_config')
        .find((line) => line.startsWith(`${key}: `))
        ?.slice(key.length + 1)
        .trim()
        .replace(/^(["'])(.*)\1$/, '$2') ?? null
    // techno-tim's playbook and older releases of k3s-ansible call the agent k3s-node.
    const role = unit === 'k3s' ? 'server' : unit === undefined ? null : 'agent'
    return {
      installed: /v\d+\.\d+\.\d+\S*/.exec(first('k3s') ?? '')?.[0] ?? null,
      role,
      unit: unit ?? null,
      service: state || null,
      server: /https:\/\/[^\s'"]+/.exec(setting('server') ?? '')?.[0] ?? null,
      node_ip: setting('node-ip'),
      flannel_iface: setting('flannel-iface'),
    }
  },
})
