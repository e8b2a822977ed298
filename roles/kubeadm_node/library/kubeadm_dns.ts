import { z } from 'tsplay'
import { seconds } from 'tsplay/kit'
import { listWarnings } from 'tsplay/roles/lib/kubernetes/api/events.js'
import { find, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

const namespace = 'kube-system'

/** Whether CoreDNS has an available replica, or should have none. */
async function runs(client: Client): Promise<boolean> {
  const found = await find(client, 'deployments', 'coredns', { namespace })
  return found === undefined || found.spec?.replicas === 0 || Boolean(found.status?.availableReplicas)
}

async function problemOf(client: Client, seconds: number): Promise<string | null> {
  if (await poll(client.host, { wait_timeout: seconds, wait_sleep: 2 }, () => runs(client), Boolean))
    return null
  const last = (await listWarnings(client, namespace)).findLast(({ involvedObject }) =>
    involvedObject?.name?.startsWith('coredns-'),
  )
  return last
    ? `${last.involvedObject?.name}: ${last.message}`
    : 'see kubectl describe pods --namespace kube-system'
}

export const kubeadmDns = defineReader({
  name: 'kubeadm_dns',
  doc: {
    summary: 'Wait until a pod of CoreDNS runs',
    description:
      'Runs on a server. Returns `problem`: the last warning of its pods, or null. Changes nothing.',
    examples: ['- kubeadm_dns: { kubectl: <%= kube_kubectl %> }\n  register: dns'],
  },
  args: z.strictObject({ wait: seconds.default(300).describe('How long to wait, in seconds.'), ...apiArgs }),
  probe: async (host, args) => ({
    problem: await problemOf(clientFor(host, args), args.wait).catch(onFailure((cause) => cause)),
  }),
})
