import { gunzipSync } from 'node:zlib'
import { type Client, mustKubectl, printedObjects } from 'tsplay/roles/kube_modules/lib/client.js'
import { inNamespace, type KubeObject, referenceTo } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { parseHeads } from '../input/manifest.js'
import { releaseReference } from '../kinds.js'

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
}

interface Revision {
  readonly stored: KubeObject
  readonly name: string
  readonly version: number
  readonly manifest?: string
  readonly chart: { readonly metadata: Release['chart'] }
  readonly info: Readonly<Record<'status' | 'description' | 'first_deployed', string>>
}

function revisionOf(stored: KubeObject): Revision {
  const decode = (text: string): Buffer => Buffer.from(text, 'base64')
  const { release } = stored.data as { release: string }
  const zipped = decode(stored.kind === 'Secret' ? decode(release).toString() : release)
  return { ...JSON.parse(gunzipSync(zipped).toString()), stored: referenceTo(stored) }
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
      .map(({ stored }) => stored),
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
