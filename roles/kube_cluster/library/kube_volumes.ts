import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import {
  independentReads,
  joinWords,
  outputLines,
  outputText,
  refusal,
  seconds,
  shellScript,
} from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine, retryFunction } from 'tsplay/roles/lib/kubernetes/args.js'
import {
  isLonghorn,
  type PersistentVolume,
  type Replica,
  type StorageNode,
  volumesOf,
} from 'tsplay/roles/lib/volumes/volumes.js'

const args = z.strictObject({
  kubectl,
  timeout: seconds.default(30).describe('Time limit of each request, in seconds.'),
})

type Args = z.output<typeof args>

const script = shellScript(
  'kube-volumes',
  'probe',
  ['kubectl', 'words'],
  `${kubectlFunction}${retryFunction}eval "set -- $words"
if ! { errors=$(retry kube get "$@" 2>&1 >&3); } 3>&1; then
  case $errors in *'have a resource type "replicas"'*) exit 0 ;; esac
  printf 'the volumes of the cluster cannot be read: %s\\n' "$(printf '%s\\n' "$errors" | tail -n 1)" >&2
  exit 1
fi`,
)

const nodeColumns = [
  '{range .items[*]}{.metadata.name}',
  '{.metadata.creationTimestamp}',
  '{.spec.unschedulable}',
  '{.status.conditions[?(@.type=="Ready")].status}',
  '{.metadata.labels}{"\\n"}{end}',
].join('{"\\t"}')

/** Runs `kubectl get`. The output is empty if the cluster has no Longhorn, and so no resource `replicas`. */
async function get(host: ProbeHost, given: Args, ...words: string[]): Promise<Buffer> {
  const { stdout } = await independentReads(host).query(
    script(
      {
        kubectl: kubectlLine(given.kubectl),
        words: joinWords([...words, `--request-timeout=${Math.ceil(given.timeout)}s`]),
      },
      { timeoutMs: (given.timeout * 2 + 30) * 1000 },
    ),
  )
  return stdout
}

const itemsOf = <Item>(json: Buffer): Item[] => (json.length === 0 ? [] : JSON.parse(outputText(json)).items)

function parseNode(line: string): StorageNode {
  const [name = '', created = '', cordoned, ready, labels] = line.split('\t')
  return {
    name,
    created,
    usable: ready === 'True' && cordoned !== 'true',
    labels: JSON.parse(labels || '{}'),
  }
}

export const kubeVolumes = defineModule({
  name: 'kube_volumes',
  doc: {
    summary: 'List the volumes of a cluster that hold data, with their nodes',
    description:
      'Runs on a server. Returns `volumes`, and `nodes`: the names of all nodes. Fails if they cannot be read. Changes nothing.',
    examples: ['- kube_volumes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args,
  async probe(host, given: Args) {
    const [volumeList, replicas, nodeList] = await Promise.all([
      get(host, given, 'persistentvolumes', '-o', 'json'),
      get(host, given, 'replicas.longhorn.io', '--all-namespaces', '-o', 'json'),
      get(host, given, 'nodes', '-o', `jsonpath=${nodeColumns}`),
    ])
    const volumes = itemsOf<PersistentVolume>(volumeList)
    if (replicas.length === 0 && volumes.some(isLonghorn))
      throw new ModuleFailure(
        refusal('the cluster has volumes of Longhorn, but their replicas cannot be read', {
          text: 'Repair Longhorn, until this lists them',
          lines: ['kubectl get replicas.longhorn.io -A'],
        }),
      ).coded('unknown-volumes')
    const nodes = outputLines(nodeList).map(parseNode)
    return {
      volumes: volumesOf(volumes, itemsOf<Replica>(replicas), nodes),
      nodes: nodes.map(({ name }) => name),
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
