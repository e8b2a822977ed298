import { HostError } from 'tsplay/kit'
import type { Client } from '../../kubernetes/client.js'
import { helmArgs } from '../../kubernetes/helm-args.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { unpackChart } from '../chart/archive.js'
import { crdsOf, mentions, metadataOf, readsCluster } from '../chart/contents.js'
import { mergeValues } from '../chart/values.js'
import type { ChartArgs } from '../input/request.js'
import { valuesOf } from '../input/scalars.js'
import { chartSpec, releaseOf } from '../kinds.js'
import { previewByHelm } from './by-helm.js'
import { previewByIndex } from './by-index.js'
import type { Preview } from './preview.js'

/** What tsplay cannot read, Helm still may. */
async function orUnchecked(read: () => Promise<Preview>): Promise<Preview> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof HostError) throw error
    return { unchecked: `tsplay cannot read it (${(error as Error).message.split('\n')[0]})` }
  }
}

/** Looks at a chart, and installs nothing. */
export const previewChart = (
  { host, timeout }: Client,
  args: ChartArgs,
  mayUseHelm: boolean,
): Promise<Preview> =>
  orUnchecked(async () => {
    const { archive, ...preview } =
      (mayUseHelm && (await previewByHelm(host, args, timeout))) ||
      (await previewByIndex(host, args, timeout))
    if (!archive) return preview
    const contents = await orUnchecked(async () => {
      const files = unpackChart(archive)
      const { name, version } = metadataOf(files)
      return {
        name,
        version,
        crds: crdsOf(files, args.release_values),
        readsCluster: readsCluster(files),
        mentions: (text) => mentions(files, text),
      }
    })
    return { ...contents, ...preview }
  })

const accessFields = [
  'authSecret',
  'dockerRegistrySecret',
  'repoCA',
  'repoCAConfigMap',
  'insecureSkipTLSVerify',
  'jobImage',
]

/** Does the same for a HelmChart of k3s. Its Job may reach more than the server does, and may have further values. */
export const previewHelmChart = (
  client: Client,
  chart: KubeObject,
  config: KubeObject | undefined,
  { mayUseHelm, hasProxy }: Record<'mayUseHelm' | 'hasProxy', boolean>,
): Promise<Preview> =>
  orUnchecked(async () => {
    const { chart: name, repo, version, chartContent: content } = chartSpec(chart)
    const specs = [chart, config].map((object): Record<string, unknown> => Object(object?.spec))
    const has = (field: string): boolean => specs.some((spec) => spec[field])
    if (
      !content &&
      (accessFields.some(has) || /%\{|\.svc\b/.test(`${repo} ${name}`) || !`${repo}${name}`.includes('://'))
    )
      return { unchecked: 'only the Job of k3s can download it' }
    const args = helmArgs.parse({
      name: chart.metadata.name,
      release_namespace: releaseOf(chart).metadata.namespace,
      ...{
        chart_ref: name || 'chart',
        chart_repo_url: repo || undefined,
        chart_version: version || undefined,
      },
      release_values: specs.map(({ valuesContent }) => valuesOf('values', valuesContent)).reduce(mergeValues),
      plain_http: has('plainHTTP'),
      kubeconfig: '/etc/rancher/k3s/k3s.yaml',
    })
    const { obstacle, objects, ...known } = await previewChart(client, { ...args, content }, mayUseHelm)
    if (obstacle?.kind === 'unreachable')
      return hasProxy ? { ...known, unchecked: 'the Job of k3s uses a proxy' } : { ...known, obstacle }
    if (known.version && ['set', 'values', 'valuesSecrets', 'takeOwnership'].some(has))
      return { unchecked: 'its spec has further values or options', ...known }
    return { ...known, obstacle, objects }
  })
