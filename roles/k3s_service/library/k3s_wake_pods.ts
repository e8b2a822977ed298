import { defineModule, z } from 'tsplay'
import { seconds } from 'tsplay/kit'
import { firstPods } from 'tsplay/roles/lib/k3s/first-pods.js'
import { kubectl, kubectlLine, nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { getKind, runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

const args = z.strictObject({
  nodes: z.array(nodeName).describe('Names of the new nodes.'),
  kubectl,
  timeout: seconds.default(30).describe('How long to try, in seconds.'),
})

const namespace = '--namespace=kube-system'
const unfinished = '--field-selector=status.phase!=Succeeded'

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
  async apply(host, { nodes, kubectl, timeout }) {
    const client = { host, kubectl: kubectlLine(kubectl), timeout }
    const wake = async (): Promise<readonly string[]> => {
      const pods = await getKind(client, ['pods', namespace, unfinished])
      const { waiting, due } = firstPods(pods ?? [], nodes)
      const mark = [
        `tsplay.dev/woken=${Date.now()}`,
        '--overwrite',
        `--request-timeout=${Math.ceil(timeout)}s`,
      ]
      if (due.length > 0) await runKubectl(client, ['annotate', 'pods', ...due, namespace, ...mark])
      return waiting
    }
    return {
      waiting: await poll(
        host,
        { wait_timeout: timeout, wait_sleep: 0.5 },
        wake,
        ({ length }) => length === 0,
      ),
    }
  },
})
