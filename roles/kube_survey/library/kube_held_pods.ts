import { defineModule, z } from 'tsplay'
import { outputLines, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/kube_modules/lib/args.js'
import { heldPodsOf, podColumns } from '../lib/pods.js'

const script = shellScript(
  'kube-held-pods',
  'probe',
  ['kubectl', 'columns', 'limit'],
  `${kubectlFunction}budgets=$(kube get poddisruptionbudgets --all-namespaces -o json "--request-timeout=$limit") || exit 0
pods=$(kube get pods --all-namespaces -o "jsonpath=$columns" "--request-timeout=$limit") || exit 0
printf '%s' "$budgets" | tr -d '\\n'
printf '\\n%s\\n' "$pods"`,
)

export const kubeHeldPods = defineModule({
  name: 'kube_held_pods',
  doc: {
    summary: 'List the pods that have no controller, or whose disruption budget is used up',
    description: 'Runs on a server. Returns `pods`, which is empty if they cannot be read. Changes nothing.',
    examples: ['- kube_held_pods: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    kubectl,
    timeout: seconds.default(30).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, args) {
    const values = {
      kubectl: kubectlLine(args.kubectl),
      columns: podColumns,
      limit: `${Math.ceil(args.timeout)}s`,
    }
    const { stdout } = await host.query(script(values, { timeoutMs: (args.timeout * 2 + 30) * 1000 }))
    const [budgets = '{}', ...pods] = outputLines(stdout)
    return { pods: heldPodsOf(pods, JSON.parse(budgets).items ?? []) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
