import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { joinWords, outputLines, outputText, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine, retryFunction } from 'tsplay/roles/kube_modules/lib/args.js'
import {
  isLonghorn,
  type PersistentVolume,
  type Replica,
  type StorageNode,
  volumesOf,
} from '../lib/volumes.js'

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
retry kube get "$@"`,
)

const nodeColumns = [
  '{range .items[*]}{.metadata.name}',
  '{.metadata.creationTimestamp}',
  '{.spec.unschedulable}',
  '{.status.conditions[?(@.type=="Ready")].status}',
  '{.metadata.labels}{"\\n"}{end}',
].join('{"\\t"}')

/** Runs `kubectl get`. Returns null if the cluster has no such resource. @throws ModuleFailure */
async function get(host: ProbeHost, given: Args, ...words: string[]): Promise<Buffer | null> {
  const { code, stdout, stderr } = await host.query(
    script(
      {
        kubectl: kubectlLine(given.kubectl),
        words: joinWords([...words, `--request-timeout=${Math.ceil(given.timeout)}s`]),
      },
      { timeoutMs: (given.timeout * 2 + 30) * 1000 },
    ),
  )
  if (code === 0) return stdout
  const reason = outputLines(stderr).at(-1) ?? `exit code ${code}`
  if (reason.includes('have a resource type "replicas"')) return null
  throw new ModuleFailure(`the volumes of the cluster cannot be read: ${reason}`)
}

const itemsOf = <Item>(json: Buffer | null): Item[] =>
  json === null ? [] : JSON.parse(outputText(json)).items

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
    const volumes = itemsOf<PersistentVolume>(await get(host, given, 'persistentvolumes', '-o', 'json'))
    const replicas = await get(host, given, 'replicas.longhorn.io', '--all-namespaces', '-o', 'json')
    if (replicas === null && volumes.some(isLonghorn))
      throw new ModuleFailure('the cluster has volumes of Longhorn, but their replicas cannot be read')
    const nodes = outputLines((await get(host, given, 'nodes', '-o', `jsonpath=${nodeColumns}`))!).map(
      parseNode,
    )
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
