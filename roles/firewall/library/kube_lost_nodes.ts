import { z } from 'tsplay'
import { seconds } from 'tsplay/kit'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

/** The default duration of a node's Lease. A node whose Lease is that much older than the newest was silent before. */
const leaseMs = 40_000

/** Returns the time of each node's last heartbeat, or null if the API does not answer. */
const heartbeats = (client: Client): Promise<Map<string, number> | null> =>
  list(client, 'leases', { namespace: 'kube-node-lease', fields: ['spec.renewTime'] }).then(
    (leases) =>
      new Map(
        leases.flatMap(({ metadata, spec }) =>
          spec?.renewTime ? [[metadata.name, Date.parse(spec.renewTime)]] : [],
        ),
      ),
    onFailure(() => null),
  )

export const kubeLostNodes = defineReader({
  name: 'kube_lost_nodes',
  doc: {
    summary: 'Wait for the next heartbeat of each node',
    description:
      'Runs on a server. Returns `lost`: the nodes that have reported until now, and do not report again; null if the API does not answer. Changes nothing.',
    examples: ['- kube_lost_nodes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    kubectl,
    timeout: seconds.default(30).describe('Time limit, in seconds. A kubelet renews its Lease every 10 s.'),
  }),
  async probe(host, { kubectl, timeout }): Promise<{ lost: string[] | null }> {
    const client = clientFor(host, { kubectl, timeout: timeout / 3 })
    const first = await heartbeats(client)
    if (first === null) return { lost: null }
    const newest = Math.max(...first.values())
    let lost = [...first].flatMap(([name, time]) => (newest - time < leaseMs ? name : []))
    const readAgain = async () => {
      const now = await heartbeats(client)
      if (now !== null) lost = lost.filter((name) => now.get(name) === first.get(name))
    }
    await poll(host, { wait_timeout: timeout, wait_sleep: 2 }, readAgain, () => lost.length === 0)
    return { lost }
  },
})
