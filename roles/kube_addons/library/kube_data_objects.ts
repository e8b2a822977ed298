import { defineModule, z } from 'tsplay'
import { outputLines, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/kube_modules/lib/args.js'
import { labelOf } from '../lib/lines.js'
import { dataKinds, type Holder } from '../lib/removals.js'

const columns = [
  '{range .items[*]}{.kind}',
  '{.metadata.namespace}/{.metadata.name}',
  '{.metadata.annotations.meta\\.helm\\.sh/release-name}',
  '{.metadata.annotations.helm\\.sh/resource-policy}{"\\n"}{end}',
].join('{"\\t"}')

const script = shellScript(
  'kube-data-objects',
  'probe',
  ['kubectl', 'kinds', 'columns', 'limit'],
  `${kubectlFunction}for kind in $kinds; do
  kube get "$kind" --all-namespaces -o "jsonpath=$columns" "--request-timeout=$limit" || exit
done`,
)

function holderOf(line: string): Holder {
  const [kind, path, release, policy] = line.split('\t')
  return { label: labelOf(`v1 ${kind} ${path}`), release: (policy !== 'keep' && release) || null }
}

export const kubeDataObjects = defineModule({
  name: 'kube_data_objects',
  doc: {
    summary: 'List the namespaces, volumes, claims and CRDs of the cluster',
    description:
      'Runs on a server. Returns `holders`, each with the release of Helm that would delete it. Changes nothing.',
    examples: ['- kube_data_objects: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    kubectl,
    timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, args) {
    const kinds = dataKinds.join(' ').toLowerCase()
    const values = {
      kubectl: kubectlLine(args.kubectl),
      kinds,
      columns,
      limit: `${Math.ceil(args.timeout)}s`,
    }
    const { stdout } = await host.query(script(values, { timeoutMs: (args.timeout * 4 + 30) * 1000 }))
    return { holders: outputLines(stdout).map(holderOf) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
