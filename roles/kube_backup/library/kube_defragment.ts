import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, outputText, path, refusal, seconds, shellScript } from 'tsplay/kit'
import {
  diskFunction,
  freeSpace,
  mebibytes,
  parseDisks,
  spaceProblems,
} from 'tsplay/roles/lib/cluster/datastore/disks.js'
import {
  gatewayCommand,
  gatewayFunction,
  parseMemberStatus,
} from 'tsplay/roles/lib/cluster/datastore/etcd-gateway.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z.strictObject({
  distribution: z.enum(['k3s', 'kubeadm']).describe('The distribution.'),
  kubectl,
  pki: path.describe('The directory with the CAs of the server.'),
  datastore: path.describe('The directory of the datastore.'),
  disarm: bool.describe('Whether to clear the space alarms afterwards. Set it for the last member.'),
  timeout: seconds.default(300).describe('Time limit of each request, in seconds.'),
})

type Args = z.output<typeof args>

// Under the alarm, k3s loses its leases and restarts, so its etcd can be away for some seconds.
const statusScript = shellScript(
  'kube-etcd-status',
  'probe',
  ['gateway', 'limit', 'datastore'],
  `${gatewayFunction}${diskFunction}disk "$datastore"
deadline=$(($(date +%s) + limit / 5))
until status=$(etcd maintenance/status '{}') && echo "$status" | grep -q '"leader":"[1-9]'; do
  [ "$(date +%s)" -lt "$deadline" ] || break
  sleep 1
done
echo "$status"`,
)

// A request is lost if this member or the leader restarts meanwhile. Each is safe to repeat.
const requestScript = shellScript(
  'kube-etcd-request',
  'apply',
  ['gateway', 'limit', 'route', 'body'],
  `${gatewayFunction}deadline=$(($(date +%s) + limit / 5))
while :; do
  answer=$(etcd "$route" "$body")
  status=$?
  case $answer in
    *ServiceUnavailable* | *refused* | *'connection reset'* | *EOF*) [ "$(date +%s)" -lt "$deadline" ] || break ;;
    *) break ;;
  esac
  sleep 1
done
printf '%s\\n' "$answer"
exit "$status"`,
)

const connection = ({ distribution, kubectl, pki, timeout }: Args) => ({
  gateway: gatewayCommand(distribution, kubectl, pki),
  limit: String(Math.ceil(timeout)),
})
const limits = ({ timeout }: Args) => ({ timeoutMs: timeout * 2000 })

const findCause = { text: 'Find the cause', command: 'status' }

export const kubeDefragment = defineModule({
  name: 'kube_defragment',
  doc: {
    summary: 'Free the unused space of an etcd member, and clear the space alarm',
    description:
      'Compacts the history, and defragments the member of this server, which serves nothing meanwhile. Run it on one server at a time.',
    examples: [
      '- kube_defragment: { distribution: kubeadm, kubectl: kubectl, pki: /etc/kubernetes/pki, datastore: /var/lib/etcd, disarm: true }',
    ],
  },
  args,
  async probe(host, args: Args) {
    const script = statusScript({ ...connection(args), datastore: args.datastore }, limits(args))
    const output = outputText((await host.query(script)).stdout)
    const status = parseMemberStatus(output)
    if (!status?.hasLeader)
      throw new ModuleFailure(
        refusal(
          status ? 'etcd has no leader' : `etcd is unreachable: ${output.trim().split('\n').at(-1)}`,
          findCause,
        ),
      ).coded('etcd')
    // The member writes a second file, with the data that is left after the compaction.
    const [problem] = spaceProblems(parseDisks(output), { [args.datastore]: status.usedKib })
    if (problem)
      throw new ModuleFailure(
        refusal(`not enough disk space to defragment etcd: ${problem}`, freeSpace),
      ).coded('disk')
    return status
  },
  diff: (_args, { sizeKib, revision }) => ({
    summary: [`compact and defragment etcd (${mebibytes(sizeKib)})`],
    data: revision,
  }),
  async apply(host, args: Args, { data: revision }) {
    const request = async (route: string, body: object, tolerated?: RegExp): Promise<string> => {
      const script = requestScript({ ...connection(args), route, body: JSON.stringify(body) }, limits(args))
      const { code, stdout } = await host.run(script)
      const text = outputText(stdout).trim()
      if (code === 0 || tolerated?.test(text)) return text
      throw new ModuleFailure(refusal(`etcd refused ${route}: ${text}`, findCause)).coded('etcd')
    }
    const spaceAlarms = async (): Promise<{ alarm: string }[]> => {
      const { alarms = [] } = JSON.parse(/^\{.*/m.exec(await request('maintenance/alarm', {}))![0])
      return alarms.filter(({ alarm }: { alarm: string }) => alarm === 'NOSPACE')
    }
    // kubectl hides the reason for status 400, which here means that the revision is already compacted.
    await request('kv/compaction', { revision, physical: true }, /has been compacted|BadRequest/)
    await request('maintenance/defragment', {})
    if (!args.disarm) return {}
    for (const alarm of await spaceAlarms())
      await request('maintenance/alarm', { ...alarm, action: 'DEACTIVATE' })
    // Only a write checks the quota. The lease ends by itself.
    const lease = await request('lease/grant', { TTL: 5 }, /./)
    if (lease.includes('"TTL"') && (await spaceAlarms()).length === 0) return {}
    throw new ModuleFailure(
      refusal('etcd still refuses writes: its data exceeds the quota', {
        text: 'Raise quota-backend-bytes in the settings of etcd on each server, restart etcd, and repeat the command',
        repeat: true,
      }),
    ).coded('etcd-space')
  },
})
