import assert from 'node:assert/strict'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

interface Fault {
  /** The script that injects the fault on a node. `repair` reverts it. */
  readonly make: string
  readonly repair: string
  readonly reported: string
}

/** Returns scripts that wrap a program used by containerd or the kubelet, so that it first runs `code` if its arguments match. */
function wrapProgram(program: string, pattern: string, code: string) {
  const find = `set -e; file=$(PATH=$(tr '\\0' '\\n' </proc/"$(pgrep -ox containerd)"/environ | sed -n 's/^PATH=//p') command -v ${program})`
  const make = `${find}; mkdir -p /opt/unwrapped; cp -pL "$file" /opt/unwrapped/${program}; cat >"$file.new" <<'END'
#!/bin/sh
case " $* " in ${pattern}) ${code} ;; esac
exec /opt/unwrapped/${program} "$@"
END
chmod +x "$file.new"; mv "$file.new" "$file"`
  return { make, repair: `${find}; mv /opt/unwrapped/${program} "$file"` }
}

const raiseMemoryLimits = `for name in memory.memsw.limit_in_bytes memory.limit_in_bytes memory.max; do
  find /sys/fs/cgroup/ -name $name -exec grep -lx 33554432 {} + | while read -r file; do echo 1G >"$file"; done
done`

/** Returns scripts that switch containerd's cgroup driver. The kubelet keeps its driver, which causes a mismatch. */
function cgroupDriverMismatch(cluster: Cluster) {
  const flip =
    "sed -i 's/SystemdCgroup = true/SystemdCgroup = was/; s/SystemdCgroup = false/SystemdCgroup = true/; s/SystemdCgroup = was/SystemdCgroup = false/'"
  const config = '/var/lib/rancher/k3s/agent/etc/containerd/config'
  const script = `${flip} /etc/containerd/config.toml && systemctl restart containerd`
  if (isKubeadm(cluster)) return { make: script, repair: script }
  return {
    make: `cp ${config}.toml ${config}-v3.toml.tmpl && ${flip} ${config}-v3.toml.tmpl && systemctl restart k3s-agent`,
    repair: `rm ${config}-v3.toml.tmpl && systemctl restart k3s-agent`,
  }
}

const faultsOf = (cluster: Cluster): Record<string, Fault> => ({
  logs: {
    ...wrapProgram('runc', '*" start "*', 'rm -f /var/log/pods/tsplay-verify_*/*/*.log'),
    reported: 'kubectl logs fails for pods on NODE',
  },
  exec: { ...wrapProgram('runc', '*" exec "*', 'exit 1'), reported: 'kubectl exec fails for pods on NODE' },
  volume: {
    ...wrapProgram('mount', '*~secret/secret*', 'exit 32'),
    reported: 'pods on NODE cannot use volumes',
  },
  memory: {
    ...wrapProgram('runc', '*" start "*', raiseMemoryLimits),
    reported: 'NODE does not enforce memory limits',
  },
  cgroups: {
    ...cgroupDriverMismatch(cluster),
    reported: 'the kubelet on NODE uses the cgroup driver \\w+, but the runtime uses',
  },
})

/** Injects each fault on the agent, and asserts that the matching check of verify.yaml fails for that node only. */
export async function faults(cluster: Cluster): Promise<void> {
  const agent = cluster.hosts.at(-1)!
  for (const [check, { make, repair, reported }] of Object.entries(faultsOf(cluster))) {
    await cluster.sh(agent, make)
    try {
      const causes = await cluster.refuses(
        'test-failed',
        'verify',
        `{"cluster_verify_checks":["${check}"],"cluster_verify_timeout":30}`,
      )
      assert.match(causes, new RegExp(reported.replace('NODE', agent)))
      assert.doesNotMatch(causes, /server-1/)
    } finally {
      await cluster.sh(agent, repair)
    }
  }
  await eventually(async () =>
    assert.match(
      await cluster.play('verify'),
      /each node passes these checks: logs, exec, volume, memory, cgroups/,
    ),
  )
  assert.doesNotMatch(await cluster.play('status'), /memory-/)
}
