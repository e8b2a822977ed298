import { ModuleFailure, z } from 'tsplay'
import { refusal, seconds, withCode } from 'tsplay/kit'
import { find, list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { type Dns, type DnsPlan, dnsStages, planDns } from 'tsplay/roles/lib/objects/dns.js'

async function readDns(client: Client): Promise<Dns> {
  const namespace = 'kube-system'
  const [deployment, pods, nodes] = await Promise.all([
    find(client, 'deployments', 'coredns', { namespace }),
    list(client, 'pods', { namespace, labelSelector: 'k8s-app=kube-dns' }),
    list(client, 'nodes', { fields: ['spec.taints', 'status.conditions'] }),
  ])
  return { deployment, pods, nodes }
}

export const kubeDns = defineReader({
  name: 'kube_dns',
  doc: {
    summary: 'Wait until CoreDNS has reached a stage, and plan its replicas',
    description: 'Runs on a server. Returns `plan`. Changes nothing.',
    examples: [
      '- kube_dns: { stage: ready, nodes_per_replica: 16, kubectl: <%= kube_kubectl %> }\n  register: dns',
    ],
  },
  args: z.strictObject({
    stage: z.enum(dnsStages).describe('The stage to wait for.'),
    nodes_per_replica: z.number().describe('`cluster_dns_nodes_per_replica`'),
    wait: seconds.default(120).describe('How long to wait, in seconds.'),
    ...apiArgs,
  }),
  async probe(host, args) {
    const read = async () => planDns(await readDns(concurrent(clientFor(host, args))), args.nodes_per_replica)
    const isReached = ({ stages }: DnsPlan): boolean => stages.includes(args.stage)
    const fail = (cause: string): never => {
      const remedy = { text: 'Correct the cause, and try again', repeat: true } as const
      throw new ModuleFailure(
        withCode('cluster-dns', refusal(`CoreDNS is not ${args.stage}: ${cause}`, remedy)),
      )
    }
    const plan = await poll(host, { wait_timeout: args.wait, wait_sleep: 2 }, read, isReached).catch(
      onFailure(fail),
    )
    return isReached(plan) ? { plan } : fail('see kubectl describe pods --namespace kube-system')
  },
})
