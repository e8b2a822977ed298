import { defineModule, z } from 'tsplay'
import { bool, type ResultFields, shellScript, textList } from 'tsplay/kit'
import { yamlDocuments } from 'tsplay/roles/lib/kubernetes/definitions.js'
import {
  connectHelm,
  readRelease,
  releaseAliases,
  releaseArgs,
  releaseStates,
  releaseValues,
  releaseVars,
} from 'tsplay/roles/lib/kubernetes/helm-client.js'

const states: readonly string[] = ['all', ...releaseStates]

const args = z.strictObject({
  ...releaseArgs,
  release_state: textList
    .refine((list) => list.every((state) => states.includes(state)), `must be among ${states.join(', ')}`)
    .default([])
    .describe(`States in which the release counts: ${states.join(', ')}. Default: deployed and failed.`),
  get_all_values: bool.default(false).describe('Also return the default values of the chart.'),
})

type Args = z.output<typeof args>

const partScript = shellScript(
  'read-helm-release-part',
  'probe',
  [...releaseVars, 'part'],
  `${connectHelm}helm get "$part" "$name"`,
)

function statesOf({ release_state: given }: Args): readonly string[] {
  if (given.includes('all')) return releaseStates
  return given.length > 0 ? given : ['deployed', 'failed']
}

export const helmInfo = defineModule({
  name: 'helm_info',
  doc: {
    summary: 'Read a Helm release',
    description:
      'Runs the `helm` of the host, version 3 or 4. If the release exists, returns it as `status`, with `values`, `manifest`, ' +
      '`hooks` and `notes`.',
    examples: [
      '- name: Read the release of cert-manager\n  helm_info: { name: cert-manager, release_namespace: cert-manager }\n  register: release',
    ],
  },
  args,
  aliases: releaseAliases,
  canOverlap: true,
  async probe(host, args: Args): Promise<ResultFields> {
    const release = await readRelease(host, args, statesOf(args), args.get_all_values)
    if (!release) return {}
    const read = async (part: string) =>
      (await host.query(partScript({ ...releaseValues(args), part }))).stdout.toString('utf8')
    const [manifest, hooks, notes] = await Promise.all([read('manifest'), read('hooks'), read('notes')])
    return {
      status: {
        ...release,
        manifest: yamlDocuments(manifest, `the manifest of ${args.name}`),
        hooks: yamlDocuments(hooks, `the hooks of ${args.name}`),
        notes,
      },
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, fields) => fields,
})
