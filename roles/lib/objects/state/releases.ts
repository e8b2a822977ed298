import { gunzipSync } from 'node:zlib'
import { type Client, mustKubectl, printedObjects } from '../../kubernetes/client.js'
import { inNamespace, type KubeObject, referenceTo } from '../../kubernetes/manifest.js'
import { isCrdFile } from '../chart/contents.js'
import { parseHeads } from '../input/manifest.js'
import { isCrd, labelsOf, releaseReference, uidOf } from '../kinds.js'

/** One run of Helm. */
export interface Attempt {
  /** Its Secret. Unlike the number of the revision, the UID is never used again. */
  readonly stored: KubeObject
  readonly uid: string | undefined
  readonly status: string
  readonly description: string
  readonly chart: Release['chart']
  /** The digest of its settings, with the newer controllers of k3s. */
  readonly configHash: string | undefined
}

/** Whether Helm is at work, or was killed. */
export const isPending = (release: Release | undefined): boolean =>
  /^(pending-|uninstalling)/.test(release?.status ?? '')

/** A release of Helm. The time of its first installation is its UID. */
export interface Release extends KubeObject {
  readonly status: string
  readonly revision: number
  /** Helm's error, if the status is `failed`. */
  readonly description: string
  /** The installed chart: that of the deployed revision, if there is one. */
  readonly chart: { readonly name: string; readonly version: string }
  /** The stored objects of the failed revisions that follow the deployed one. */
  readonly failures: readonly KubeObject[]
  /** Returns the objects of the deployed and the last revision, without their content. */
  objects(): readonly KubeObject[]
  /** Returns the CRDs in `crds/`, likewise. Helm does not store those of subcharts. */
  crds(): readonly KubeObject[]
  /** The values of the last revision, without the defaults of the chart. */
  readonly values: unknown
  /** The revisions that are not superseded, oldest first. */
  readonly attempts: readonly Attempt[]
}

interface Revision {
  readonly stored: KubeObject
  readonly name: string
  readonly version: number
  readonly manifest?: string
  readonly config?: unknown
  readonly chart: {
    readonly metadata: Release['chart']
    readonly files?: readonly Record<'name' | 'data', string>[] | null
  }
  readonly info: Readonly<Record<'status' | 'description' | 'first_deployed', string>>
}

function revisionOf(stored: KubeObject): Revision {
  const decode = (text: string): Buffer => Buffer.from(text, 'base64')
  const { release } = stored.data as { release: string }
  const zipped = decode(stored.kind === 'Secret' ? decode(release).toString() : release)
  return { ...JSON.parse(gunzipSync(zipped).toString()), stored }
}

/** @param revisions oldest first */
function releaseFrom(revisions: readonly Revision[]): Release {
  const last = revisions.at(-1)!
  const deployed = revisions.findLast(({ info }) => info.status === 'deployed')
  const { name, info } = last
  const namespace = last.stored.metadata.namespace!
  const parse = ({ manifest = '' }: Revision): KubeObject[] =>
    parseHeads(`the release ${name}`, manifest).map((object) => inNamespace(object, namespace))
  let objects: KubeObject[] | undefined
  let crds: KubeObject[] | undefined
  const parseCrds = ({ name: path, data }: Record<'name' | 'data', string>): KubeObject[] => {
    try {
      return isCrdFile(path) ? parseHeads(path, Buffer.from(data, 'base64').toString()).filter(isCrd) : []
    } catch {
      // An upgrade does not read these files, so they may be invalid.
      return []
    }
  }
  return {
    ...releaseReference(namespace, name),
    metadata: {
      name,
      namespace,
      uid: new Date(info.first_deployed).toJSON(),
      creationTimestamp: info.first_deployed,
    },
    status: info.status,
    revision: last.version,
    description: info.description,
    chart: (deployed ?? last).chart.metadata,
    failures: revisions
      .filter((each) => each.info.status === 'failed' && each.version > (deployed?.version ?? 0))
      .map(({ stored }) => referenceTo(stored)),
    values: last.config ?? {},
    attempts: revisions.map(({ stored, chart, info: { status, description } }) => ({
      ...{ stored: referenceTo(stored), uid: uidOf(stored), status, description, chart: chart.metadata },
      configHash: labelsOf(stored)['helmcharts.helm.cattle.io/configHash'],
    })),
    crds: () => (crds ??= (last.chart.files ?? []).flatMap(parseCrds)),
    objects: () => (objects ??= [...new Set([deployed ?? last, last])].flatMap(parse)),
  }
}

async function readRevisions(client: Client, names: readonly string[]): Promise<Revision[]> {
  const selector = `--selector=owner=helm,status!=superseded,name in (${names.join(',')})`
  const completed = await mustKubectl(client, [
    'get',
    'secrets,configmaps',
    '--all-namespaces',
    selector,
    '-o',
    'json',
  ])
  if (!completed.truncated || names.length === 1) return printedObjects(completed).map(revisionOf)
  return (await Promise.all(names.map((name) => readRevisions(client, [name])))).flat()
}

/** Whether one of these releases has a failed or unfinished revision. It costs less than reading them. */
export async function hasUnfinishedRevision(
  client: Client,
  namespace: string,
  names: readonly string[],
): Promise<boolean> {
  if (names.length === 0) return false
  const selector = `--selector=owner=helm,status!=superseded,status!=deployed,name in (${names.join(',')})`
  const { stdout } = await mustKubectl(client, [
    'get',
    'secrets',
    `--namespace=${namespace}`,
    selector,
    '-o',
    'name',
  ])
  return String(stdout).trim() !== ''
}

/** Reads those of the releases that exist, from Helm's storage. */
export async function readReleases(client: Client, wanted: readonly KubeObject[]): Promise<Release[]> {
  if (wanted.length === 0) return []
  const all = await readRevisions(client, [...new Set(wanted.map(({ metadata }) => metadata.name))])
  return wanted.flatMap(({ metadata: { name, namespace } }) => {
    const revisions = all
      .filter((each) => each.name === name && each.stored.metadata.namespace === namespace)
      .sort((a, b) => a.version - b.version)
    return revisions.length === 0 || revisions.at(-1)!.info.status === 'uninstalled'
      ? []
      : releaseFrom(revisions)
  })
}
