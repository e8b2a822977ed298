import { defineModule, ModuleFailure } from 'tsplay'
import { outputText, shellScript } from 'tsplay/kit'
import { kubectlFunction, kubectlLine, retryFunction } from 'tsplay/roles/lib/kubernetes/args.js'
import { readNode } from 'tsplay/roles/lib/kubernetes/node.js'
import { applyNode } from 'tsplay/roles/lib/kubernetes/node-apply.js'
import { type NodeArgs, type NodeState, nodeArgs } from 'tsplay/roles/lib/kubernetes/node-args.js'
import { planNode } from 'tsplay/roles/lib/kubernetes/node-plan.js'

const script = shellScript(
  'probe-node',
  'probe',
  ['kubectl', 'name', 'pods', 'selector', 'timeout'],
  `${kubectlFunction}${retryFunction}err=$(mktemp) || exit 1
trap 'rm -f -- "$err"' EXIT
if ! out=$(retry kube get node "$name" -o json "--request-timeout=\${timeout}s" 2>"$err"); then
  if grep -q 'NotFound' "$err"; then echo absent; exit 0; fi
  cat "$err" >&2
  exit 1
fi
echo there
if [ "$pods" = yes ]; then
  set --
  [ -z "$selector" ] || set -- -l "$selector"
  retry kube get pods "$@" --all-namespaces --field-selector "spec.nodeName=$name" -o json "--request-timeout=\${timeout}s" |
    tr '\\n' ' ' || exit 1
fi
echo
printf '%s\\n' "$out"`,
)

export const k8sNode = defineModule({
  name: 'k8s_node',
  doc: {
    summary: 'Read, cordon, drain, label, annotate, taint or remove a node of the cluster',
    description: 'Runs kubectl on the host of the task, which must be a server: use `delegate_to`.',
    examples: [
      '- name: Drain the node\n  k8s_node: { name: agent-1, drain: { timeout: 120 } }\n  delegate_to: <%= groups.server[0] %>',
      '- name: Uncordon the node\n  k8s_node: { name: agent-1, schedulable: true }',
    ],
  },
  args: nodeArgs,
  canOverlap: true,
  async probe(host, args: NodeArgs): Promise<NodeState> {
    const pods = args.drain ? 'yes' : 'no'
    const values = {
      kubectl: kubectlLine(args.kubectl),
      name: args.name,
      pods,
      selector: args.drain?.pod_selector ?? '',
      timeout: `${Math.ceil(args.timeout)}`,
    }
    const body = outputText((await host.query(script(values))).stdout)
    const [head, listed = '', ...json] = body.split('\n')
    if (head === 'absent') return { node: null, pods: [] }
    if (head !== 'there') throw new ModuleFailure(`kubectl printed ${JSON.stringify(head)}`)
    return { node: readNode(json.join('\n')), pods: listed.trim() === '' ? [] : readPods(listed) }
  },
  diff: (args, state) => planNode(args, state),
  apply: (host, args, { data }) => applyNode(host, args, data),
  result: (_args, { node, pods }) => ({ node, exists: node !== null, pods }),
})

interface RawPod {
  readonly metadata: {
    readonly name: string
    readonly namespace: string
    readonly annotations?: Record<string, string>
    readonly ownerReferences?: readonly { readonly kind: string }[]
  }
  readonly status?: { readonly phase?: string }
}

function readPods(json: string): string[] {
  const items = (JSON.parse(json) as { items?: readonly RawPod[] }).items ?? []
  return items
    .filter(({ metadata, status }) => {
      const daemon = metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
      const isStatic = metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined
      return !daemon && !isStatic && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'
    })
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
}
