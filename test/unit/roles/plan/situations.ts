import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { requestArgs, requestOf } from '../../../../roles/lib/objects/input/request.js'
import { kindOf, uidOf } from '../../../../roles/lib/objects/kinds.js'
import type { ChartStep } from '../../../../roles/lib/objects/plan/charts.js'
import { entriesOf } from '../../../../roles/lib/objects/plan/ownership.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { objectsWithPolicy, packagedConfigs } from '../../../../roles/lib/objects/plan/policy.js'
import { planRemovals } from '../../../../roles/lib/objects/plan/removals.js'
import type { Situation } from '../../../../roles/lib/objects/plan/situation.js'
import { plannedObjects } from '../../../../roles/lib/objects/plan/text.js'
import { Cluster } from '../../../../roles/lib/objects/state/cluster.js'
import {
  type Entry,
  objectOfLine,
  readRecord,
  recordObject,
} from '../../../../roles/lib/objects/state/record.js'

export function live(line: string, fields: object = {}, metadata: object = {}): KubeObject {
  const object = objectOfLine(line)
  return {
    ...object,
    ...fields,
    metadata: { ...object.metadata, uid: line, creationTimestamp: '2026-01-01T00:00:00Z', ...metadata },
  }
}

/** The record has `ours`, and the cluster also `others`. */
export function situationOf(
  ours: KubeObject[],
  others: KubeObject[],
  wanted: KubeObject[] = [],
  args: object = {},
  files: string[] = [],
) {
  const cluster = new Cluster()
  const known = [...ours, ...others].filter(({ kind }) => kind !== 'Release')
  cluster.resources = new Map(
    known.map((each) => [
      kindOf(each),
      {
        apiVersion: each.apiVersion,
        plural: `${each.kind.toLowerCase()}s`,
        isNamespaced: 'namespace' in each.metadata,
      },
    ]),
  )
  cluster.add([...ours, ...others])
  const entries = ours.map((object) => ({ object, uid: uidOf(object), ours: true }))
  const record = JSON.stringify(recordObject({ entries, files }))
  const sources = [{ label: '', namespace: 'shop', state: 'present', objects: wanted }]
  return {
    cluster,
    record: readRecord(record),
    request: requestOf(requestArgs.parse({ record, sources, scope: 'all', ...args })),
  }
}

/** Replaces the record. It is half a year older than the objects of `live`. */
export function withRecord(situation: Situation, entries: Entry[], files: string[] = []): Situation {
  const metadata = { name: 'tsplay-addons', creationTimestamp: '2025-07-01T00:00:00Z' }
  return {
    ...situation,
    record: readRecord(JSON.stringify({ ...recordObject({ entries, files }), metadata })),
  }
}

export const removalsOf = (situation: Situation, steps: ChartStep[] = []) =>
  planRemovals(situation, entriesOf(situation), steps)

export const deletedIn = (situation: Situation, steps: ChartStep[] = []): string[] =>
  removalsOf(situation, steps).deleted.map((each) => each.live.kind)

export function plan(...args: Parameters<typeof situationOf>) {
  const situation = situationOf(...args)
  const objects = [...packagedConfigs(situation), ...objectsWithPolicy(situation, entriesOf(situation))]
  const planned = planOf({ ...situation, objects, writes: [], steps: [] })
  return {
    ...planned,
    objects,
    lines: plannedObjects(planned, situation).map(({ action, name }) => `${action} ${name}`),
  }
}

export const ofHelm = {
  annotations: { 'meta.helm.sh/release-name': 'db', 'meta.helm.sh/release-namespace': 'shop' },
}
export const claim = live('v1 PersistentVolumeClaim shop/data')
export const map = live('v1 ConfigMap shop/web')
export const spec = { chart: 'db', repo: 'https://charts.example', targetNamespace: 'shop' }
export const chart = live('helm.cattle.io/v1 HelmChart kube-system/db', { spec })
export const release = (...objects: KubeObject[]) =>
  live('release shop/db', { chart: { name: 'db', version: '1.2.3' }, objects: () => objects, crds: () => [] })
