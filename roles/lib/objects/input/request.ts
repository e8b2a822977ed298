import { createHmac, randomBytes } from 'node:crypto'
import { posix } from 'node:path'
import { ModuleFailure, z } from 'tsplay'
import { bool, nameList, seconds, sha256, text, withoutNul, wrongSetting } from 'tsplay/kit'
import { kubectl } from '../../kubernetes/args.js'
import { type HelmArgs, helmArgs } from '../../kubernetes/helm-args.js'
import { inNamespace, type KubeObject } from '../../kubernetes/manifest.js'
import { isHelmChart, releaseReference } from '../kinds.js'
import { namespaceSources, namespaces } from './namespaces.js'
import { kubeObject, type Login, type Source, secretFields, source } from './source.js'

const manifestFile = z.looseObject({
  name: text,
  objects: z.array(kubeObject).optional().describe('Its objects, if this run copies it.'),
  checksum: text.optional().describe('Its new SHA-256 checksum, if this run changes it.'),
  edited: z.array(text).optional().describe('The names of its objects that are new or differ.'),
  former: z.array(kubeObject).describe('Its objects before this run.'),
  found: z.array(text).default([]).describe('The UIDs of objects that existed before the file had them.'),
})

export const requestArgs = z.strictObject({
  sources: z.array(source).default([]).describe('Manifests, and the charts of k3s.'),
  namespaces,
  charts: z
    .array(
      withoutNul(
        z.looseObject({
          state: z.enum(['present', 'initial', 'unmanaged']).default('present'),
          content: text.optional(),
          update_crds: bool.optional(),
          ...secretFields,
        }),
      ),
    )
    .default([])
    .describe(
      'Charts for the Helm of the host: arguments of the module `helm`, `state`, `update_crds`, and an archive in Base64 as `content`.',
    ),
  helm: withoutNul(z.record(z.string(), text))
    .default({})
    .describe('Further arguments of `helm`, for all charts.'),
  chart_files: z
    .array(text)
    .default([])
    .describe('Digests of the values files and of the charts on your machine.'),
  has_helm: bool.default(true).describe('False in check mode while Helm is not installed yet.'),
  controller: bool.default(false).describe('Whether the Helm controller of k3s runs.'),
  packaged: z.array(text).default([]).describe('The names of the HelmCharts that k3s has added.'),
  files: z.array(text).default([]).describe('The names of the files of `extra_manifests`.'),
  contents: z.array(manifestFile).default([]).describe('Results of `kube_manifest_file`.'),
  record: withoutNul(z.string())
    .nullable()
    .describe('The ConfigMap tsplay-addons as JSON; null if the API does not answer.'),
  scope: z
    .enum(['nothing', 'objects', 'all'])
    .default('objects')
    .describe(
      'What to delete if it is no longer requested. `objects` keeps files, data and the releases of `charts`.',
    ),
  discard_data: bool.default(false).describe('Accept the loss of data.'),
  discard_sources: nameList
    .default([])
    .describe('Removed charts and manifests to delete with their data, and with all objects of their CRDs.'),
  rerun_jobs: nameList.default([]).describe('Finished Jobs to run again, as `NAMESPACE/NAME`.'),
  k3s_release: text
    .nullable()
    .default(null)
    .describe('The version of k3s, which decides what a HelmChart can have.'),
  policy_support: z
    .strictObject({
      own_network: bool.describe('Whether the user provides the pod network.'),
      has_enforcer: bool.describe('Whether tsplay runs kube-network-policies.'),
      unfit_hosts: z.array(text).describe('The hosts whose kernel cannot run it.'),
      remedy: text.describe('How to get enforcement.'),
    })
    .nullable()
    .default(null)
    .describe('If set, a new NetworkPolicy is refused unless something enforces it.'),
  creates_cluster: bool.default(false).describe('Whether the run creates the cluster.'),
  changes_nodes: bool.default(false).describe('Whether the run also joins, restarts or removes a node.'),
  checkout: z
    .array(text)
    .default([])
    .describe('The commit of the inventory, followed by the recorded commit if the checkout lacks it.'),
  approved: z
    .array(withoutNul(z.looseObject({})))
    .optional()
    .describe('The summaries that the user has approved.'),
  wait: bool.default(false).describe('Wait until changed workloads are ready, and fail if they are not.'),
  wait_timeout: seconds.default(300).describe('Time limit for each chart, and of `wait`, in seconds.'),
  kubectl,
  timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
})

export type RequestArgs = z.output<typeof requestArgs>

export type ChartArgs = HelmArgs & {
  readonly content?: string | undefined
  readonly update_crds?: boolean | undefined
  readonly login?: Login | undefined
  readonly secrets?: readonly string[] | undefined
}

/** What `state: initial` has already installed in this cluster. */
export interface HandOver {
  /** The objects and releases. They count as unmanaged. */
  readonly installed: readonly KubeObject[]
  /** Their live HelmCharts, with which k3s would still run Helm. */
  readonly helmCharts: readonly KubeObject[]
  /** The new `initialized` of the record. */
  readonly keys: readonly string[]
}

/** Whether tsplay applies a source or a chart. */
export const isApplied = ({ state }: { readonly state: string }): boolean =>
  state === 'present' || state === 'initial'

export interface Request extends Omit<RequestArgs, 'charts' | 'namespaces'> {
  readonly objects: readonly KubeObject[]
  readonly absent: readonly KubeObject[]
  readonly unmanaged: readonly KubeObject[]
  readonly charts: readonly ChartArgs[]
  /** Those of `objects`, and the releases of those of `charts`, that have `state: initial`. */
  readonly initial: readonly KubeObject[]
  /** Set by `withHandOver`. */
  readonly handOver?: HandOver
  /** The Secrets that tsplay gives to the requested HelmCharts. */
  readonly chartSecrets: readonly KubeObject[]
  /** The HelmCharts and releases with `update_crds`. */
  readonly crdCharts: readonly KubeObject[]
}

export const objectsOf = ({ objects, namespace }: Source): KubeObject[] =>
  objects.map((object) => inNamespace(object, namespace))

export const releaseOfArgs = ({ name, release_namespace }: HelmArgs): KubeObject =>
  releaseReference(release_namespace, name)

/** Identifies a manifest in the record. Its directory depends on the checkout, and a URL may be secret. */
export const sourceKey = ({ label }: Pick<Source, 'label'>): string =>
  sha256(posix.basename(label)).slice(0, 8)

function parseChart(given: Readonly<Record<string, unknown>>): HelmArgs {
  const { data, error } = helmArgs.safeParse(given)
  if (data) return data
  const problems = error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`)
  throw new ModuleFailure(
    wrongSetting(
      { setting: 'cluster_charts', path: ['name', String(given.name)] },
      `the chart ${given.name} is invalid: ${problems.join('; ')}`,
    ),
  )
}

export function requestOf(args: RequestArgs): Request {
  const sources = [...namespaceSources(args.namespaces), ...args.sources]
  const invalid = sources.flatMap(({ error, origin = '' }) =>
    error === undefined
      ? []
      : wrongSetting({ setting: 'cluster_manifests', path: [origin] }, error, 'Correct the manifest'),
  )
  if (invalid.length > 0) throw new ModuleFailure(invalid).coded('wrong-setting')
  const objectsWith = (...wanted: string[]): KubeObject[] =>
    sources.filter(({ state }) => wanted.includes(state)).flatMap(objectsOf)
  const chartsWith = (...wanted: string[]): ChartArgs[] =>
    args.charts.flatMap(({ state, content, update_crds, secrets, login, ...chart }) =>
      wanted.includes(state)
        ? { ...parseChart({ ...args.helm, ...chart }), content, update_crds, secrets, login }
        : [],
    )
  return {
    ...args,
    sources,
    objects: objectsWith('present', 'initial'),
    absent: objectsWith('absent'),
    unmanaged: [...objectsWith('unmanaged'), ...chartsWith('unmanaged').map(releaseOfArgs)],
    charts: chartsWith('present', 'initial'),
    initial: [...objectsWith('initial'), ...chartsWith('initial').map(releaseOfArgs)],
    chartSecrets: sources.filter(isApplied).flatMap(({ chart_secrets = [] }) => chart_secrets),
    crdCharts: [
      ...sources
        .filter(({ update_crds, state }) => update_crds && isApplied({ state }))
        .flatMap(objectsOf)
        .filter(isHelmChart),
      ...chartsWith('present', 'initial')
        .filter(({ update_crds }) => update_crds)
        .map(releaseOfArgs),
    ],
  }
}

/** The plan and its execution share a process. A digest without a key would allow guessing the secrets in a manifest. */
const digestKey = randomBytes(32)

/** Returns a digest of the files and downloads, or null if there are none. */
export function inputDigest({ sources, chart_files }: Request): string | null {
  const files = [...sources.filter(({ file }) => file !== undefined), ...chart_files]
  return files.length > 0 ? createHmac('sha256', digestKey).update(JSON.stringify(files)).digest('hex') : null
}
