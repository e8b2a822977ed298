import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { expect } from 'vitest'
import { readStored } from '../../support/stored.js'
import { patiently } from './manifests.js'
import { documents, type Site } from './site.js'

/** An object of a fixture. They are in the order of their creation. */
interface StoredObject {
  readonly kind: string
  readonly metadata: {
    name: string
    namespace?: string
    uid: string
    creationTimestamp: string
    labels?: Record<string, string>
  }
  readonly data?: { readonly format?: string }
  /** The decoded content of a Secret of Helm. */
  readonly release?: { readonly info: { readonly first_deployed: string } }
}

const wordsOf = ({ kind, metadata: { name, namespace = 'default' } }: StoredObject): string =>
  `${kind.toLowerCase()}/${name} -n ${namespace}`

const isRecord = ({ metadata }: StoredObject): boolean => metadata.name === 'tsplay-addons'

const managerOf = ({ metadata }: StoredObject): string =>
  metadata.labels?.['app.kubernetes.io/managed-by'] === 'Helm' ? 'helm' : 'kubectl-client-side-apply'

const hasUids = (object: StoredObject): boolean => isRecord(object) && object.data?.format === '2'

/** Returns the object as if it were created at `now`. */
function renewed(
  { release, metadata: { uid, creationTimestamp, ...metadata }, ...rest }: StoredObject,
  now: string,
): object {
  if (!release) return { ...rest, metadata }
  const json = JSON.stringify({
    ...release,
    info: { ...release.info, first_deployed: now, last_deployed: now },
  })
  return { ...rest, metadata, data: { release: btoa(gzipSync(json).toString('base64')) } }
}

/** Gives the cluster the objects and the record that an earlier release has left. References to their UIDs get the new ones. */
export async function loadObjects(site: Site, fixture: string): Promise<void> {
  const objects: StoredObject[] = JSON.parse(
    readStored(fixture, { REPO: site.place.repo, PROJECT: site.place.dir }),
  )
  const uids = new Map<string, string>()
  const withUids = (object: object): object =>
    JSON.parse([...uids].reduce((text, [old, uid]) => text.replaceAll(old, uid), JSON.stringify(object)))
  for (const object of objects.toSorted((a, b) => Number(hasUids(a)) - Number(hasUids(b)))) {
    // In format 1, an object that is older than the record is not ours. Creation times have whole seconds.
    if (isRecord(object) && !hasUids(object)) await sleep(1000)
    const now = new Date().toISOString()
    // `kubectl create` would rewrite the annotation of the last apply.
    const words = `apply --server-side --force-conflicts --field-manager=${managerOf(object)} -f -`
    await site.place.kubectl(words, documents(withUids(renewed(object, now))))
    uids.set(object.metadata.uid, (await site.uids(wordsOf(object)))[0]!)
    // The record identifies a release by the time of its installation.
    if (object.release) uids.set(new Date(object.release.info.first_deployed).toISOString(), now)
  }
  for (const { metadata } of objects.filter(({ kind }) => kind === 'HelmChart')) {
    const job = `job/helm-install-${metadata.name} -n ${metadata.namespace}`
    await expect.poll(async () => (await site.get(job)).status.succeeded, patiently).toBe(1)
  }
}

/** Returns the name of a fixture with charts. k3s has HelmCharts, and kubeadm has releases of Helm. */
export const ofDistribution = ({ place }: Site, name: string): string =>
  `${name}.${place.isK3s ? 'k3s' : 'kubeadm'}.json`
