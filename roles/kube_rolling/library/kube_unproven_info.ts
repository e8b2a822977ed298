import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, mustRun, outputLines, path, seconds, shellScript, text } from 'tsplay/kit'
import { readHostFiles } from 'tsplay/roles/lib/cluster/host-files.js'
import { unprovenRecord } from 'tsplay/roles/lib/cluster/unproven.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, getKind } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { checkpointFunctions } from 'tsplay/roles/lib/node/checkpoint.js'
import { type Controller, lastWords } from 'tsplay/roles/lib/node/controllers.js'
import type { Lease, Look } from 'tsplay/roles/lib/node/proof.js'

const args = z.strictObject({
  dir: path.describe('The directory of the checkpoints.'),
  unit: text.describe('The service of the node. With `kubelet`, the controllers are static pods.'),
  leases: bool.default(false).describe('Also watch the Leases of kube-system for some seconds.'),
  kubectl,
  timeout: seconds.default(5).describe('Time limit of a request to the API, in seconds.'),
})

type Args = z.output<typeof args>

const script = shellScript(
  'kube-unproven-info',
  'probe',
  ['dir', 'unit', 'words'],
  `${checkpointFunctions}echo "hostname $(uname -n)"
echo "time $(date +%s)"
[ -d "$dir" ] || exit 0
sed 's/^/controller /' "$dir/controllers" && read -r since <"$dir/since" || exit 1
[ ! -e "$dir/standby" ] || echo 'is standby'
[ ! -e "$dir/crashed" ] || sed 's/^/crash /' "$dir/crashed"
if [ -e "$dir/paths" ]; then
  present=$(digest '')
  # A turn without the file left was interrupted. So was a rollback that has restored the files.
  if [ ! -e "$dir/left" ] || [ "$present" = "$(cat "$dir/left")" ] || [ "$present" = "$(digest "$dir/root")" ]; then echo 'is restorable'; fi
fi
ends() { grep -E -e "$words" | tail -n 20 | cut -c 1-500; }
if [ "$unit" = kubelet ]; then
  for name in kube-controller-manager kube-scheduler; do
    newest=0 process=''
    for log in /var/log/pods/kube-system_"$name"-*/"$name"/*.log; do
      written=$(stat -c %Y "$log" 2>/dev/null) || continue
      [ "$written" -lt "$newest" ] || newest=$written process=$log
      # Each line of a container's log begins with a time, a stream and a flag.
      [ "$written" -le "$since" ] || tail -n 300 "$log" | cut -d ' ' -f 4- | ends | sed "s/^/end $name: /"
    done
    [ -z "$process" ] || echo "process $name $process"
  done
elif [ -d /run/systemd/system ]; then
  systemctl show -p MainPID -- "$unit" | sed -n 's/^MainPID=\\([1-9]\\)/process k3s \\1/p'
  journalctl -q -u "$unit" --since "@$since" -o cat --no-pager | ends | sed 's/^/end /'
else
  process=$(cat "/run/openrc/options/$unit/child_pid" 2>/dev/null) && [ -d "/proc/$process" ] && echo "process k3s $process"
  # Only the lines of k3s itself have a full time.
  tail -n 20000 "/var/log/$unit.log" 2>/dev/null |
    awk -v first="time=\\"$(date -d "@$since" +%Y-%m-%dT%H:%M:%S)" '/^time="/ && $1 >= first { is_new = 1 } is_new' | ends | sed 's/^/end /'
fi`,
)

interface LeaseSpec {
  readonly holderIdentity?: string
  readonly acquireTime?: string
  readonly renewTime?: string
}

/** A holder renews its Lease every 2 s by default. */
const pause = 3

/** Compares the Leases with those some seconds ago. Returns undefined if the API does not answer. */
async function watchLeases(client: Client): Promise<Record<string, Lease> | undefined> {
  const reads: Map<string, LeaseSpec>[] = []
  const read = async () => {
    const found = (await getKind(client, ['leases', '--namespace=kube-system'])) ?? []
    return reads.push(new Map(found.map(({ metadata, spec }) => [metadata.name, (spec ?? {}) as LeaseSpec])))
  }
  try {
    await poll(client.host, { wait_sleep: pause, wait_timeout: client.timeout }, read, (count) => count > 1)
  } catch (error) {
    if (error instanceof ModuleFailure) return undefined
    throw error
  }
  const leaseOf = (
    { holderIdentity = '', acquireTime = '', renewTime = '' }: LeaseSpec,
    former?: LeaseSpec,
  ) => ({
    holder: holderIdentity.replace(/_[^_]*$/, ''),
    heldSeconds: (Date.parse(renewTime) - Date.parse(acquireTime)) / 1000 || 0,
    isRenewed: former?.holderIdentity === holderIdentity && former.renewTime !== renewTime,
  })
  return Object.fromEntries(
    [...reads.at(-1)!].map(([name, spec]) => [name, leaseOf(spec, reads[0]!.get(name))]),
  )
}

function lookOf(lines: readonly string[]): Omit<Look, 'host'> {
  const { values } = readHostFiles(lines)
  // A later turn may have given a controller another lease.
  const leases = new Map(values('controller').map((line) => line.split(' ') as [Controller['name'], string]))
  return {
    hostname: values('hostname')[0] ?? '',
    time: Number(values('time')[0]),
    controllers: [...leases].map(([name, lease]) => ({ name, lease: lease === '-' ? null : lease })),
    canRestore: values('is').includes('restorable'),
    isStandby: values('is').includes('standby'),
    crash: values('crash')[0] ?? null,
    processes: values('process'),
    ends: values('end'),
  }
}

export const kubeUnprovenInfo = defineModule({
  name: 'kube_unproven_info',
  doc: {
    summary: 'Read how the controllers of a changed server have fared',
    description:
      'Returns `look`: the record of `kube_unproven`, the processes, and the errors with which they have ended. It needs no API, and changes nothing.',
    examples: ['- kube_unproven_info: { dir: /etc/rancher/k3s, unit: k3s }\n  register: found'],
  },
  args,
  async probe(host, { dir, unit, leases: asks, kubectl, timeout }: Args) {
    const leases = asks ? await watchLeases({ host, kubectl: kubectlLine(kubectl), timeout }) : undefined
    const values = { dir: `${dir}/${unprovenRecord}`, unit, words: lastWords }
    const { stdout } = await mustRun(host, script(values), `read ${values.dir}`)
    return { look: { ...lookOf(outputLines(stdout)), ...(leases && { leases }) } }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
