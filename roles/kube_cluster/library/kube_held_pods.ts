import { defineModule, z } from 'tsplay'
import { independentReads, outputLines, outputText, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { heldPodsOf, podColumns } from 'tsplay/roles/lib/state/held-pods.js'

const script = shellScript(
  'kube-held-pods',
  'probe',
  ['kubectl', 'kind', 'format', 'limit'],
  `${kubectlFunction}found=$(kube get "$kind" --all-namespaces -o "$format" "--request-timeout=$limit") || exit 0
printf '%s\\n' "$found"`,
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
    const values = { kubectl: kubectlLine(args.kubectl), limit: `${Math.ceil(args.timeout)}s` }
    const get = (kind: string, format: string) =>
      independentReads(host).query(
        script({ ...values, kind, format }, { timeoutMs: (args.timeout + 30) * 1000 }),
      )
    const [budgets, pods] = await Promise.all([
      get('poddisruptionbudgets', 'json'),
      get('pods', `jsonpath=${podColumns}`),
    ])
    const { items = [] } = JSON.parse(outputText(budgets.stdout) || '{}')
    return { pods: heldPodsOf(outputLines(pods.stdout), items) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
