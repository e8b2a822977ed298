import { posix } from 'node:path'
import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { findPath, path, refusal, seconds, sha256, shellScript, text, wrongSetting } from 'tsplay/kit'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import { type KubeObject, labelOf } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { editedObjects, fileObjects } from 'tsplay/roles/lib/objects/input/manifest.js'
import { addonLabel, labelsOf, uidOf } from 'tsplay/roles/lib/objects/kinds.js'
import { emptiedProblem } from 'tsplay/roles/lib/objects/plan/inputs.js'
import { mark } from 'tsplay/roles/lib/objects/run/objects.js'
import { isEncrypted } from 'tsplay/roles/lib/objects/secrets/ciphertext.js'
import { Cluster } from 'tsplay/roles/lib/objects/state/cluster.js'
import { readMore } from 'tsplay/roles/lib/objects/state/survey.js'

const script = shellScript(
  'kube-manifest-file',
  'probe',
  ['file'],
  `${findPath}if fs_find "$file"; then cat -- "$file"; fi`,
)

const args = z.strictObject({
  path: path.describe('The manifest on the server.'),
  src: text.optional().describe('The file of the controller that is about to replace it.'),
  kubectl,
  timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
})

type Args = z.output<typeof args> & { readonly content?: string }

interface State {
  readonly former: readonly KubeObject[]
  readonly objects?: readonly KubeObject[]
  readonly checksum?: string
  readonly edited?: readonly string[]
  readonly found?: readonly string[]
  /** The objects that k3s would delete. */
  readonly leaving?: readonly KubeObject[]
}

const clientOf = (host: ProbeHost, { kubectl, timeout }: Args): Client => ({
  host,
  kubectl: kubectlLine(kubectl),
  timeout,
})

/** @param fallback the objects of an invalid file, which is otherwise an error */
function parse(name: string, content: string, fallback?: KubeObject[]): KubeObject[] {
  try {
    return fileObjects(name, content)
  } catch (error) {
    if (fallback) return fallback
    throw new ModuleFailure(
      wrongSetting('extra_manifests', (error as Error).message, 'Correct the manifest, or delete it'),
    )
  }
}

/** The copy decrypts only a whole file of ansible-vault. */
function refuseCiphertext(name: string, content: string): void {
  try {
    if (!isEncrypted(name, content)) return
  } catch (error) {
    throw new ModuleFailure(wrongSetting('extra_manifests', (error as Error).message))
  }
  throw new ModuleFailure(
    wrongSetting(
      'extra_manifests',
      `${name} has encrypted values, which k3s cannot read`,
      'Move it to cluster_manifests',
    ),
  )
}

async function compare(
  client: Client,
  name: string,
  former: KubeObject[],
  objects: KubeObject[],
): Promise<State> {
  const cluster = new Cluster()
  const without = (some: KubeObject[], others: KubeObject[]): KubeObject[] => {
    const find = cluster.indexOf(others)
    return some.filter((object) => !find(object))
  }
  const [added, removed] = [without(objects, former), without(former, objects)]
  if (added.length + removed.length === 0) return { former, objects }
  if ((await runKubectl(client, ['get', 'namespace', 'kube-system'])).code !== 0) {
    if (removed.length === 0) return { former, objects }
    throw new ModuleFailure(
      refusal(
        `k3s would delete ${removed.map(labelOf).join(', ')} unchecked, because its API server is unreachable`,
        `Leave them in ${name} until it does`,
      ),
    ).coded('objects-refused')
  }
  await readMore(client, cluster, [...added, ...removed])
  const live = (some: KubeObject[]): KubeObject[] => some.flatMap((object) => cluster.get(object) ?? [])
  return {
    former,
    objects,
    found: live(without(objects, former)).map((object) => uidOf(object)!),
    leaving: live(without(former, objects)).filter((object) => labelsOf(object)[addonLabel] !== undefined),
  }
}

export const kubeManifestFile = defineModule({
  name: 'kube_manifest_file',
  doc: {
    summary: 'List the objects in a manifest of k3s, and keep k3s from deleting those that leave it',
    description:
      'Returns `manifest`, with the names of the objects, for `kube_objects`. That module decides which of them to delete.',
    examples: [
      '- kube_manifest_file: { path: /var/lib/rancher/k3s/server/manifests/shop.yaml }\n  register: found',
    ],
  },
  args: args as z.ZodType<Args>,
  prepare: async (args: Args, controller): Promise<Args> =>
    args.src === undefined
      ? args
      : { ...args, content: String(await controller.readFile(controller.find('files', args.src))) },
  async probe(host, args: Args): Promise<State> {
    const { path: file, src = file, content } = args
    const { stdout, truncated } = await host.query(script({ file }))
    if (truncated)
      throw new ModuleFailure(
        refusal(`${file} is too large to read`, 'Split it into files of up to 10 MiB'),
      ).coded('objects-refused')
    const stored = String(stdout)
    if (content === undefined) return { former: parse(file, stored) }
    refuseCiphertext(src, content)
    const objects = parse(src, content)
    if (stored === content) return { former: objects, objects }
    const former = parse(file, stored, [])
    if (content.trim() === '' && former.length > 0)
      throw new ModuleFailure(emptiedProblem(src)).coded('objects-refused')
    const edited = editedObjects(src, former.length > 0 ? stored : '', content).map(labelOf)
    return {
      ...(await compare(clientOf(host, args), src, former, objects)),
      edited,
      checksum: sha256(content),
    }
  },
  diff: (_args, { leaving = [] }) =>
    leaving.length > 0
      ? { summary: leaving.map((live) => `detach ${labelOf(live)} from its file`), data: leaving }
      : undefined,
  async apply(host, args, { data }) {
    await mark(clientOf(host, args), 'label', data, { [addonLabel]: undefined })
    return {}
  },
  resultIsPlan: true,
  result: (args, { leaving: _, ...lists }) => ({ manifest: { name: posix.basename(args.path), ...lists } }),
})
