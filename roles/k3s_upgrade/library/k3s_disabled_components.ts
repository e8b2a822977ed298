import { defineModule, type ProbeHost, z } from 'tsplay'
import { findPath, outputLines, outputText, path, seconds, shellScript, text } from 'tsplay/kit'
import type { Removal } from 'tsplay/roles/lib/k3s/upgrade/components/plan.js'
import { readRemoval } from 'tsplay/roles/lib/k3s/upgrade/components/read.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { fileObjects } from 'tsplay/roles/lib/objects/input/manifest.js'
import { disablesFile } from 'tsplay/roles/lib/ownership/k3s/components.js'

const listFiles = shellScript(
  'k3s-list-manifests',
  'probe',
  ['dir'],
  `${findPath}if fs_find "$dir"; then cd -- "$dir" && find -L . -type f; fi`,
)
const readFile = shellScript('k3s-read-manifest', 'probe', ['file'], 'cat -- "$file"')

/** k3s deletes a disabled manifest together with its objects, so one that exists is still to be deleted. */
async function disabledManifests(
  host: ProbeHost,
  dir: string,
  names: readonly string[],
): Promise<Map<string, KubeObject[]>> {
  const paths = outputLines((await host.query(listFiles({ dir }))).stdout).map((line) =>
    line.slice('./'.length),
  )
  const found = new Map<string, KubeObject[]>()
  for (const each of paths.filter((file) => /\.(ya?ml|json)$/i.test(file)).sort()) {
    const name = names.find((disabled) => disablesFile(disabled, each))
    if (name === undefined) continue
    const file = `${dir}/${each}`
    const content = outputText((await host.query(readFile({ file }))).stdout)
    found.set(name, [...(found.get(name) ?? []), ...fileObjects(file, content)])
  }
  return found
}

export const k3sDisabledComponents = defineModule({
  name: 'k3s_disabled_components',
  doc: {
    summary: 'Find what a server of k3s removes at its next start',
    description:
      'Returns `removals`: for each component its objects, what is lost with them, and what uses it. Changes nothing.',
    examples: [
      '- k3s_disabled_components: { disable: [traefik], data_dir: /var/lib/rancher/k3s }\n  register: found',
    ],
  },
  args: z.strictObject({
    disable: z.array(text).default([]).describe('The names in the setting `disable`.'),
    already_disabled: z
      .array(text)
      .default([])
      .describe('The names in the present setting. They are left out if the API does not answer.'),
    controllers: z
      .array(text)
      .default([])
      .describe('The controllers of k3s that stop, such as `network-policy`.'),
    data_dir: path.describe('The data directory of k3s.'),
    kubectl,
    timeout: seconds.default(30).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, args) {
    const manifests = await disabledManifests(host, `${args.data_dir}/server/manifests`, args.disable)
    const components = new Set([...manifests.keys(), ...args.controllers])
    const client = { host, kubectl: kubectlLine(args.kubectl), timeout: args.timeout }
    const answers = components.size > 0 && (await runKubectl(client, ['get', '--raw', '/readyz'])).code === 0
    // k3s writes its disabled manifests at each start, and deletes them once the API is up. A crashing server keeps them.
    if (!answers) for (const name of args.already_disabled) components.delete(name)
    const removals: Removal[] = []
    for (const component of components)
      removals.push({
        component,
        found: answers ? await readRemoval(client, component, manifests.get(component) ?? []) : null,
      })
    return { removals }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
