import { defineModule, z } from 'tsplay'
import { bool, seconds, textList } from 'tsplay/kit'
import { firstPods, unstartedCharts } from 'tsplay/roles/lib/k3s/first-pods.js'
import { kubectl, kubectlLine, nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, printedObjects, runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

const args = z.strictObject({
  nodes: z.array(nodeName).describe('Names of the new nodes.'),
  charts: textList.default([]).describe('The packaged charts whose pods are still to come.'),
  all: bool.default(true).describe("Also wait for Traefik's Job while that of its CRDs runs."),
  kubectl,
  timeout: seconds.default(30).describe('How long to try, in seconds.'),
})

const namespace = '--namespace=kube-system'

/** Returns undefined if the API does not answer: a shortcut is not worth a wait. */
async function readPodsAndJobs(client: Client): Promise<KubeObject[] | undefined> {
  const completed = await runKubectl(client, ['get', 'pods,jobs', namespace, '-o', 'json'])
  return completed.code === 0 && !completed.truncated ? printedObjects(completed) : undefined
}

export const k3sWakePods = defineModule({
  name: 'k3s_wake_pods',
  doc: {
    summary: 'Make the kubelet try the first pods of k3s again',
    description:
      'Runs on a server. A new node is Ready before it has flannel and its images, so its first sandboxes fail. The kubelet tries again after 10 to 15 s, or at ' +
      'once for a changed pod. The module annotates the packaged pods until they have a sandbox, and returns the rest as `waiting`.',
    examples: ['- k3s_wake_pods: { nodes: [agent-3] }'],
  },
  args,
  probe: async (_host, _args: z.output<typeof args>) => ({}),
  diff: () => ({ summary: ['wait for the first pods'], waits: true, data: undefined }),
  async apply(host, { nodes, charts, all, kubectl, timeout }) {
    const client = { host, kubectl: kubectlLine(kubectl), timeout }
    const limit = `--request-timeout=${Math.ceil(timeout)}s`
    const wake = async (): Promise<readonly string[]> => {
      const found = await readPodsAndJobs(client)
      if (!found) return []
      const { waiting, due } = firstPods(found, nodes)
      const mark = `tsplay.dev/woken=${Date.now()}`
      if (due.length > 0)
        await runKubectl(client, ['annotate', 'pods', ...due, mark, '--overwrite', namespace, limit])
      return [...(all ? waiting : due), ...unstartedCharts(found, charts)]
    }
    const isOver = (waiting: readonly string[]): boolean =>
      waiting.length === 0 || host.isInterrupted?.() === true
    return { waiting: await poll(host, { wait_timeout: timeout, wait_sleep: 1 }, wake, isOver) }
  },
})
