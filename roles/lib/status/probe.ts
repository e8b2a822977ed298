import { shellScript } from 'tsplay/kit'
import { type Disk, diskFunction, parseDisks } from '../cluster/datastore/disks.js'
import { gatewayFunction, type MemberStatus, parseMemberStatus } from '../cluster/datastore/etcd-gateway.js'
import type { EmptyToken } from '../cluster/types.js'
import { kubeletCause } from './diagnosis/kubelet.js'

/** What one host shows over SSH. It needs no API, and writes no file. */
export interface HostProbe {
  readonly disks: readonly Disk[]
  /** The global addresses of the host. Empty if they cannot be read. */
  readonly addresses: readonly string[]
  /** The addresses in the files and the log of the node, each with its source. */
  readonly configured: readonly { readonly address: string; readonly source: string }[]
  /** The service of an external container runtime. */
  readonly runtime: { readonly unit: string; readonly state: string } | null
  /** How often systemd has restarted the node's service since it was last started. */
  readonly restarts: number
  /** The age of its process. Only systemd tells it. */
  readonly startedSecondsAgo?: number
  /** The recent errors of the service, and their cause if it is known. */
  readonly log: {
    readonly cause: string | null
    readonly errors: readonly string[]
    /** Set if the service has ended twice with the same error. */
    readonly crashing?: boolean
    /** Set if any crash of a server would also lead to this cause. */
    readonly indirect?: boolean
  }
  /** The static pods of the control plane. `edited` compares a manifest with tsplay's copy. */
  readonly components: readonly {
    readonly name: string
    readonly runs: boolean
    readonly edited: boolean
    readonly error: string | null
  }[]
  /** Null if the host has no member, or it does not answer. */
  readonly etcd: MemberStatus | null
  /** Set if an unfinished restore has begun to replace the data of this host. */
  readonly restoring?: boolean
  /** The distribution adds the rest. */
  readonly hasUnprovenControllers?: boolean
  readonly emptyToken?: EmptyToken
  readonly hasStalledCache?: boolean
}

/** Prints `restarts`, `started` and `runtime`. */
const serviceLines = `if [ -d /run/systemd/system ]; then
  echo "restarts $(systemctl show -P NRestarts "$unit")"
  echo "started $(systemctl show -P ExecMainStartTimestampMonotonic "$unit") $(cut -d ' ' -f 1 /proc/uptime)"
  if [ -n "$runtime" ] && [ "$(systemctl show -P LoadState "$runtime")" = loaded ]; then
    echo "runtime $runtime $(systemctl show -P ActiveState "$runtime")"
  fi
elif [ -n "$runtime" ] && [ -e "/etc/init.d/$runtime" ]; then
  if rc-service "$runtime" status >/dev/null 2>&1; then echo "runtime $runtime active"; else echo "runtime $runtime inactive"; fi
fi
`

/** Prints `node-ip`, `peer`, `restoring`, and `component NAME STATE ORIGIN ERROR` for each static pod. */
const kubeadmLines = `  manifests=/etc/kubernetes/manifests
  { systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env; } 2>/dev/null | sed -n '/^ *#/d; s/.*--node-ip=\\([^ "]*\\).*/node-ip \\1/p'
  sed -n 's/^ *- --listen-peer-urls=/peer /p' "$manifests/etcd.yaml" 2>/dev/null
  ! grep -qsx -e 'begun restore' -e 'rebuilding yes' /etc/kubernetes/tsplay/state || echo 'restoring yes'
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    [ -e "$manifests/$name.yaml" ] || continue
    state=stopped origin=same copy=/etc/kubernetes/tsplay/manifests/$name.yaml
    ! grep -qsx "$(printf '%.15s' "$name")" /proc/[0-9]*/comm || state=runs
    [ ! -e "$copy" ] || cmp -s "$copy" "$manifests/$name.yaml" || origin=edited
    # Each line of a container's log begins with a time, a stream and a flag.
    last=$(for file in /var/log/pods/kube-system_"$name"-*/"$name"/*.log; do tail -n 300 "$file" 2>/dev/null; done |
      grep -E '^[^ ]+ [^ ]+ . (Error: |[EF][0-9]{4} |flag provided but not defined|invalid value |\\{"level":"(fatal|panic)")' |
      sort | tail -n 1 | cut -d ' ' -f 4- | cut -c 1-300)
    echo "component $name $state $origin $last"
  done
`

/** Prints `restoring` and `peer`. For a k3s that does not run, it also keeps the line of the log that `formerPeer` reads. */
const k3sLines = `  systemctl is-active --quiet "$unit" 2>/dev/null || pattern="$pattern|not a member of the etcd cluster"
  [ ! -e /etc/rancher/k3s/.tsplay-restore ] || echo 'restoring yes'
  sed -n 's/^advertise-client-urls: /peer /p' "$datastore/etcd/config" 2>/dev/null
`

/** Prints lines of the form `KEY VALUE`, and after `== log` the lines of the service's log that match `pattern`. */
export const probeScript = shellScript(
  'kube-status-probe',
  'probe',
  ['unit', 'paths', 'datastore', 'runtime', 'gateway', 'limit'],
  `${diskFunction}${gatewayFunction}PATH=$PATH:/usr/sbin:/sbin
eval "set -- $paths"
for path; do [ ! -e "$path" ] || disk "$path"; done
ip -o address show scope global 2>/dev/null | sed -n 's/.* inet6\\{0,1\\} \\([^ /]*\\).*/address \\1/p'
${serviceLines}pattern='^([EF][0-9]{4} |Error: )'
if [ "$unit" = kubelet ]; then
${kubeadmLines}else
${k3sLines}fi
[ -z "$gateway" ] || echo "etcd $(etcd maintenance/status '{}' | tail -n 1)"
echo '== log'
{ journalctl -q -u "$unit" -n 1000 --since=-5min -o cat --no-pager || tail -n 300 "/var/log/$unit.log"; } 2>/dev/null |
  grep -E "$pattern" | tail -n 20 | cut -c 1-1000`,
)

const hostOfUrl = (url: string): string => /\/\/\[?([\w.:]*)\]?:\d+/.exec(url)?.[1] ?? ''

/** k3s rewrites the settings of etcd at each start. Only this message keeps the address that the member had. */
function formerPeer(log: string): string[] {
  const [, found = '', name] =
    [...log.matchAll(/not a member of the etcd cluster\. Found \[(.*)\], expect:? ([^=\s]+)=/g)].at(-1) ?? []
  return found.split(' ').flatMap((member) => (member.startsWith(`${name}=`) ? member : []))
}

/** Reads `MICROSECONDS UPTIME`. A container may have its own uptime, which gives no age. */
function ageOf(line: string): number | undefined {
  const [startMicros = 0, uptime = 0] = line.split(' ').map(Number)
  const age = Math.round(uptime - startMicros / 1e6)
  return startMicros > 0 && age >= 0 ? age : undefined
}

function componentOf(line: string): HostProbe['components'][number] {
  const [name = '', state, origin, ...error] = line.split(' ')
  return { name, runs: state === 'runs', edited: origin === 'edited', error: error.join(' ') || null }
}

export function parseProbe(output: string): HostProbe {
  const [head = '', log = ''] = output.split(/^== log$/m)
  const values = (key: string) =>
    [...head.matchAll(new RegExp(`^${key} (.*)$`, 'gm'))].map(([, rest]) => rest!)
  const [unit, state] = values('runtime')[0]?.split(' ') ?? []
  const etcd = parseMemberStatus(values('etcd')[0] ?? '')
  const errors = log.split('\n').filter(Boolean).slice(-1)
  const startedSecondsAgo = ageOf(values('started')[0] ?? '')
  return {
    ...(startedSecondsAgo !== undefined && { startedSecondsAgo }),
    disks: parseDisks(head),
    addresses: values('address'),
    configured: [
      ...[...values('peer'), ...formerPeer(log)].map((url) => ({
        address: hostOfUrl(url),
        source: 'its etcd member',
      })),
      ...values('node-ip')
        .slice(-1)
        .flatMap((list) => list.split(',').map((address) => ({ address, source: 'its kubelet' }))),
    ],
    runtime: unit && state ? { unit, state } : null,
    restarts: Number(values('restarts')[0]) || 0,
    log: { cause: kubeletCause(errors.at(-1) ?? ''), errors },
    components: values('component').map(componentOf),
    etcd,
    ...(values('restoring').length > 0 && { restoring: true }),
  }
}
