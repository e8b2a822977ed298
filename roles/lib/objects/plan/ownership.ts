import { lastApplied } from '../../kubernetes/compare.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { toolOf, toolOfRelease } from '../handover/tools.js'
import { isApplied, objectsOf, releaseOfArgs, sourceKey } from '../input/request.js'
import {
  addonLabel,
  addonOf,
  chartSpec,
  isChart,
  isChartConfig,
  isFirstConfig,
  isHelmChart,
  labelsOf,
  markedRelease,
  ownersOf,
  uidOf,
} from '../kinds.js'
import type { Entry } from '../state/record.js'
import { lastRun } from './expiring-jobs.js'
import type { Situation } from './situation.js'

/** Names the owner of an object, or the other tool whose marks it has. Marks of a release or file that has dropped it do not count. */
export function managerOf(
  live: KubeObject,
  { file }: Entry,
  { cluster, request, record }: Situation,
): string | undefined {
  const [owner] = ownersOf(live)
  if (owner) return cluster.labelOf(owner)
  const marks = { ...labelsOf(live), ...live.metadata.annotations }
  const tool = toolOf(live) ?? toolOfRelease(live, cluster)
  if (tool) return tool
  const release = markedRelease(live)
  if (release && cluster.indexOf(cluster.renderedBy(release))(live)) return cluster.labelOf(release)
  if (marks[addonLabel] === undefined || isFirstConfig(live)) return undefined
  if (!marks['objectset.rio.cattle.io/owner-gvk']?.endsWith('Kind=Addon')) return 'a controller'
  const addon = addonOf(marks['objectset.rio.cattle.io/owner-name'] ?? '')
  const isOurs = cluster.isAmong([file ?? [], request.files, record.files].flat().map(addonOf))(addon)
  return isOurs || !cluster.get(addon) ? undefined : `the k3s manifest ${addon.metadata.name}`
}

const systemObjects = [
  /^\S+ kube-system\/(coredns|kube-dns|kube-proxy|kubeadm-config|kubelet-config)$/,
  /^\S+ (kube-\w+\/)?(system|kubeadm):/,
  /^(Namespace (default|kube-(system|public|node-lease))|ServiceAccount \S+\/default|Node .*)$/,
  /^ConfigMap (kube-public\/cluster-info|\S+\/kube-root-ca\.crt)$/,
]

const createdAt = (object: KubeObject | undefined): number =>
  Date.parse(`${object?.metadata.creationTimestamp}`)

/** Judges an entry whose creation was not recorded. The record precedes the objects of tsplay, and an Addon those of its file. */
function seemsOurs(live: KubeObject, entry: Entry, situation: Situation): boolean {
  const { cluster, record } = situation
  const since = createdAt(entry.file === undefined ? record.live : cluster.get(addonOf(entry.file)))
  const release = isHelmChart(live) ? cluster.releaseOf(live) : undefined
  return (
    [live, release ?? live].every((object) => createdAt(object) >= since) &&
    labelsOf(live)['kubernetes.io/bootstrapping'] === undefined &&
    !systemObjects.some((pattern) => pattern.test(cluster.labelOf(live))) &&
    managerOf(live, entry, situation) === undefined
  )
}

/** Returns the recorded entries and those of the files, by ID. Each has the current UID, and none if its object is gone. */
function knownEntries(situation: Situation): Map<string, Entry> {
  const { request, record, cluster } = situation
  const ofFiles = request.contents.flatMap(({ name, objects = [], former, found }) =>
    [...former, ...objects].map((object): Entry => {
      const isFound = found.includes(uidOf(cluster.get(object)) ?? '')
      return { object, file: name, ours: isFound ? false : undefined }
    }),
  )
  return new Map(
    [...ofFiles, ...record.entries].map((entry) => {
      const live = cluster.get(entry.object)
      const uid = uidOf(live)
      // An object that was deleted and created again has another UID. An earlier record has neither `uid` nor `ours`.
      const isRecordedObject = (entry.uid ?? uid) === uid
      const ours = live && isRecordedObject && (entry.ours ?? seemsOurs(live, entry, situation))
      return [cluster.idOf(entry.object), { ...entry, object: cluster.locate(entry.object), uid, ours }]
    }),
  )
}

/** Whether a HelmChartConfig has only the policy that tsplay gives to a packaged chart. */
export function isPolicyOnly(live: KubeObject): boolean {
  const { failurePolicy, valuesContent, valuesSecrets } = chartSpec(live)
  // The API adds defaults to the spec.
  const written = JSON.stringify((lastApplied(live) ?? live).spec)
  return (
    isChartConfig(live) &&
    !(valuesContent || valuesSecrets || Object(live.spec).values) &&
    failurePolicy !== 'reinstall' &&
    written === `{"failurePolicy":"${failurePolicy}"}`
  )
}

export interface Entries {
  readonly requested: readonly Entry[]
  /** The existing objects that have left the inventory. */
  readonly dropped: readonly Entry[]
}

/** An object of the inventory, with the fields of its entry that say where it comes from. */
type Wanted = Pick<Entry, 'object' | 'file' | 'source' | 'origin' | 'ran' | 'isEncrypted'>

/** Lists the objects of files, manifests and charts. A file that the run does not read has its recorded objects. */
function wantedObjects(situation: Situation, known: readonly Entry[]): Wanted[] {
  const { request } = situation
  const objectsOfFile = (file: string): readonly KubeObject[] =>
    request.contents.find(({ name }) => name === file)?.objects ??
    known.filter((entry) => entry.file === file).map(({ object }) => object)
  return [
    ...request.files.flatMap((file) => objectsOfFile(file).map((object) => ({ object, file }))),
    ...request.sources.filter(isApplied).flatMap((source) =>
      objectsOf(source).map((object) => ({
        object,
        source: source.file && sourceKey(source),
        origin: source.origin,
        ran: lastRun(object, situation),
        isEncrypted: source.secrets && (true as const),
      })),
    ),
    ...request.charts.map((chart) => ({
      object: releaseOfArgs(chart),
      isEncrypted: chart.secrets && (true as const),
    })),
  ]
}

/** Returns a function that tells whether a wanted object is ours. It returns undefined if only k3s will show that. */
function ownershipOf(
  { cluster, record }: Situation,
  known: ReadonlyMap<string, Entry>,
): (wanted: Wanted) => boolean | undefined {
  const ourCharts = [...known.values()].filter(({ object, ours }) => ours && isChart(object))
  const isOurRelease = cluster.isAmong(
    ourCharts.flatMap(({ object }) => cluster.releaseOf(cluster.get(object)!) ?? []),
  )
  const isRecorded = cluster.isAmong(record.entries.map(({ object }) => object))
  /** tsplay owns new objects, its own unrecorded objects, and the objects of its charts. */
  const mayClaim = (object: KubeObject): boolean => {
    const live = cluster.get(object)
    if (!live) return !(isHelmChart(object) && cluster.releaseOf(object))
    return (
      isPolicyOnly(live) || (isFirstConfig(live) && !record.live) || isOurRelease(markedRelease(live) ?? live)
    )
  }
  return ({ object, file }) => {
    const ours = known.get(cluster.idOf(object))?.ours
    if (ours === undefined) return file === undefined ? mayClaim(object) : undefined
    // A file finds the object that it takes from one of our charts.
    return ours || (!isRecorded(object) && mayClaim(object))
  }
}

/** Compares the record with the inventory, and tells which objects tsplay has created or will create. */
export function entriesOf(situation: Situation): Entries {
  const { request, cluster } = situation
  const known = knownEntries(situation)
  const isOurs = ownershipOf(situation, known)
  const updatesCrds = cluster.indexOf(request.crdCharts)
  const isInitial = cluster.isAmong(request.initial)
  const requested = new Map<string, Entry>()
  for (const wanted of wantedObjects(situation, [...known.values()])) {
    const { object } = wanted
    const id = cluster.idOf(object)
    const { source, hasCrds } = known.get(id) ?? {}
    requested.set(id, {
      source,
      hasCrds: updatesCrds(object) && hasCrds,
      // An object may be in a file and in a manifest.
      ...requested.get(id),
      ...wanted,
      object: cluster.locate(object),
      uid: uidOf(cluster.get(object)),
      ours: isOurs(wanted),
      isInitial: isInitial(object) || undefined,
    })
  }
  const dropped = [...known].flatMap(([id, entry]) =>
    entry.uid === undefined || requested.has(id) ? [] : entry,
  )
  return { requested: [...requested.values()], dropped }
}
