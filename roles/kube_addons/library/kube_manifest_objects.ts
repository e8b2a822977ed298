import { defineModule, ModuleFailure, z } from 'tsplay'
import { findPath, outputText, path, shellScript } from 'tsplay/kit'
import { manifestLines } from '../lib/lines.js'

const script = shellScript(
  'kube-manifest-objects',
  'probe',
  ['file'],
  `${findPath}if fs_find "$file"; then cat -- "$file"; fi`,
)

export const kubeManifestObjects = defineModule({
  name: 'kube_manifest_objects',
  doc: {
    summary: 'List the objects in a manifest on a host',
    description:
      'Returns `lines`, one for each object, and none for a missing file. The content, which may be secret, is not returned. Changes nothing.',
    examples: [
      '- kube_manifest_objects: { path: /var/lib/rancher/k3s/server/manifests/shop.yaml }\n  register: found',
    ],
  },
  args: z.strictObject({ path: path.describe('The manifest.') }),
  async probe(host, args) {
    const { stdout } = await host.query(script({ file: args.path }))
    try {
      return { lines: manifestLines(outputText(stdout)) }
    } catch {
      throw new ModuleFailure(
        `${args.path} is no valid manifest, so its objects are unknown: correct it, or delete it`,
      )
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
