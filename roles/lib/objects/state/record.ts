import { ModuleFailure } from 'tsplay'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { reference, releaseReference } from '../kinds.js'

/** An object or a release that tsplay has applied. */
export interface Entry {
  readonly object: KubeObject
  /** Missing in format 1, and until the object exists. */
  readonly uid?: string | undefined
  /** Whether tsplay created it. Missing if that is not known yet. */
  readonly ours?: boolean | undefined
  /** The key of its manifest, or the digest of a local chart. */
  readonly source?: string | undefined
  /** The file of extra_manifests that has it. */
  readonly file?: string | undefined
  /** The name of its item of cluster_manifests. */
  readonly origin?: string | undefined
  /** For a Job with a TTL: the digest of the text that has run, or `failed`. */
  readonly ran?: string | undefined
  /** Set if tsplay has applied the `crds/` of this chart. */
  readonly hasCrds?: true | undefined
  /** Set if it has values from an encrypted file. */
  readonly isEncrypted?: true | undefined
  /** Set while `state: initial` is installing it. */
  readonly isInitial?: true | undefined
}

/** A wait that a run has not seen succeed. The next run repeats it. */
export interface Wait {
  /** A workload, a Job, or a chart with its workloads; or anything that is being deleted. */
  readonly object: KubeObject
  /** Set if the wait is for the deletion of this UID. */
  readonly deletedUid?: string | undefined
}

/** The content of the ConfigMap kube-system/tsplay-addons. */
export interface AddonRecord {
  readonly entries: readonly Entry[]
  /** The names of the files of extra_manifests. */
  readonly files: readonly string[]
  readonly waits?: readonly Wait[] | undefined
  /** The keys of the objects, releases and manifests that `state: initial` must not install again. */
  readonly initialized?: readonly string[] | undefined
  /** The commit of the inventory at the last change. */
  readonly commit?: string | undefined
}

export interface StoredRecord extends AddonRecord {
  readonly live: KubeObject | undefined
  readonly needsMigration: boolean
  /** Whether 0.6.0 or an earlier version wrote it. Its entries then lack `origin` and `ran`. */
  readonly lacksOrigins?: boolean
}

const linesOf = (text = ''): string[] => text.split('\n').filter((line) => line !== '')

/** Parses `apps/v1 Deployment shop/web` or `release shop/web`. */
export function objectOfLine(line: string): KubeObject {
  const [, apiVersion, kind = '', namespace = '', name = ''] =
    /^(?:release|(\S+) (\S+)) ([^/]*)\/(.*)$/.exec(line) ?? []
  return apiVersion ? reference(apiVersion, kind, name, namespace) : releaseReference(namespace, name)
}

export const lineOf = ({ apiVersion, kind, metadata }: KubeObject): string =>
  `${apiVersion} ${kind} ${metadata.namespace ?? ''}/${metadata.name}`

/** Reads both formats. Format 1 has lines in `objects` and `others`; format 2 has JSON lines in `entries`. */
export function readRecord(json: string): StoredRecord {
  const live = json.trim() === '' ? undefined : (JSON.parse(json) as KubeObject)
  const data = (live?.data ?? {}) as Readonly<Record<string, string | undefined>>
  if (Number(data.format) > 2)
    throw new ModuleFailure({
      cause: `the ConfigMap kube-system/tsplay-addons has format ${data.format}: use a newer tsplay`,
    }).coded('newer-format')
  const lines = [...linesOf(data.objects), ...linesOf(data.others)]
  const origins = JSON.parse(data.origins ?? '[]') as string[]
  const stored = linesOf(data.entries)
    .map((line) => JSON.parse(line) as { object: string; origin?: number })
    .map((entry) => ({ ...entry, origin: origins[entry.origin ?? -1] }))
  const former = lines.filter((line) => !line.startsWith('file ')).map((object) => ({ object }))
  return {
    live,
    needsMigration: lines.length > 0,
    lacksOrigins: live !== undefined && data.origins === undefined,
    entries: [...former, ...stored].map((entry) => ({ ...entry, object: objectOfLine(entry.object) })),
    files: [...linesOf(data.files), ...lines.flatMap((line) => /^file (.*)/.exec(line)?.[1] ?? [])],
    waits: linesOf(data.waits)
      .map((line) => JSON.parse(line) as { object: string })
      .map((wait) => ({ ...wait, object: objectOfLine(wait.object) })),
    initialized: linesOf(data.initialized),
    commit: data.commit,
  }
}

export const isEmptyRecord = ({ entries, files, waits = [], initialized = [] }: AddonRecord): boolean =>
  entries.length + files.length + waits.length + initialized.length === 0

/** Returns the ConfigMap. Versions up to 0.5.0 find none of their keys in it, and so delete nothing. */
export function recordObject({
  entries,
  files,
  waits = [],
  initialized = [],
  commit,
}: AddonRecord): KubeObject {
  const text = (lines: readonly string[]): string => lines.toSorted().join('\n')
  const origins = [...new Set(entries.flatMap(({ origin }) => origin ?? []))].sort()
  const lines = entries.map(
    ({ object, uid, ours, source, file, origin, ran, hasCrds, isEncrypted, isInitial }) =>
      JSON.stringify({
        object: lineOf(object),
        uid,
        ours,
        source,
        file,
        origin: origin && origins.indexOf(origin),
        ran,
        hasCrds,
        isEncrypted,
        isInitial,
      }),
  )
  return {
    ...reference('v1', 'ConfigMap', 'tsplay-addons', 'kube-system'),
    data: {
      format: '2',
      entries: text(lines),
      files: text(files),
      origins: JSON.stringify(origins),
      ...(waits.length > 0 && {
        waits: text([
          ...new Set(waits.map((wait) => JSON.stringify({ ...wait, object: lineOf(wait.object) }))),
        ]),
      }),
      ...(initialized.length > 0 && { initialized: text(initialized) }),
      ...(commit && { commit }),
    },
  }
}
