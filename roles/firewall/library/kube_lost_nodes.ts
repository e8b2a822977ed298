import { setTimeout } from 'node:timers/promises'
import { defineModule, type ProbeHost, z } from 'tsplay'
import { outputLines, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z.strictObject({
  kubectl,
  timeout: seconds.default(30).describe('Time limit, in seconds. A kubelet renews its Lease every 10 s.'),
})

const columns = '{range .items[*]}{.metadata.name} {.spec.renewTime}{"\\n"}{end}'

const script = shellScript(
  'kube-lost-nodes',
  'probe',
  ['kubectl', 'columns', 'limit'],
  `${kubectlFunction}kube get leases -n kube-node-lease "--request-timeout=$limit" -o "jsonpath=$columns" 2>/dev/null && echo complete
exit 0`,
)

/** The default duration of a node's Lease. A node whose Lease is that much older than the newest was silent before. */
const leaseMs = 40_000

/** Returns the time of each node's last heartbeat, or null if the API does not answer. */
async function heartbeats(
  host: ProbeHost,
  given: z.output<typeof args>,
): Promise<Map<string, number> | null> {
  const limit = `${Math.ceil(given.timeout / 3)}s`
  const { stdout } = await host.query(script({ kubectl: kubectlLine(given.kubectl), columns, limit }))
  const lines = outputLines(stdout).map((line) => line.split(' '))
  if (lines.pop()?.[0] !== 'complete') return null
  return new Map(lines.flatMap(([name, time]) => (time ? [[name!, Date.parse(time)]] : [])))
}

export const kubeLostNodes = defineModule({
  name: 'kube_lost_nodes',
  doc: {
    summary: 'Wait for the next heartbeat of each node',
    description:
      'Runs on a server. Returns `lost`: the nodes that have reported until now, and do not report again; null if the API does not answer. Changes nothing.',
    examples: ['- kube_lost_nodes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args,
  async probe(host, given): Promise<{ lost: string[] | null }> {
    const end = Date.now() + given.timeout * 1000
    const first = await heartbeats(host, given)
    if (first === null) return { lost: null }
    const newest = Math.max(...first.values())
    let lost = [...first].flatMap(([name, time]) => (newest - time < leaseMs ? name : []))
    while (lost.length > 0 && Date.now() < end) {
      await setTimeout(Math.min(2000, end - Date.now()))
      const now = await heartbeats(host, given)
      if (now !== null) lost = lost.filter((name) => now.get(name) === first.get(name))
    }
    return { lost }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
