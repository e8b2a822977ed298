import { type Problem, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { heldAnnotation, isNamespace, kindOf, ownersOf, reference } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import { ignoredPaths } from './fields.js'
import type { Situation } from './situation.js'

interface ScalingSpec {
  readonly replicas?: number
  readonly ordinals?: { readonly start?: number }
  readonly persistentVolumeClaimRetentionPolicy?: { readonly whenScaled?: string }
  readonly volumeClaimTemplates?: readonly KubeObject[]
  readonly scaleTargetRef?: { readonly apiVersion?: string; readonly kind: string; readonly name: string }
}

const specOf = (object: KubeObject): ScalingSpec => (object.spec ?? {}) as ScalingSpec

const isStatefulSet = (object: KubeObject): boolean => kindOf(object) === 'apps/StatefulSet'

export const setsReplicas = (object: KubeObject): boolean => specOf(object).replicas !== undefined

/** Returns the numbers of the pods that a StatefulSet wants: from `start`, and below `end`. */
function ordinalsOf(set: KubeObject): { start: number; end: number } {
  const { replicas = 1, ordinals: { start = 0 } = {} } = specOf(set)
  return { start, end: start + replicas }
}

const stemsOf = (set: KubeObject): string[] =>
  (specOf(set).volumeClaimTemplates ?? []).map(({ metadata }) => `${metadata.name}-${set.metadata.name}`)

function claimsOf(set: KubeObject): string[] {
  const { start, end } = ordinalsOf(set)
  return stemsOf(set).flatMap((stem) =>
    Array.from({ length: end - start }, (_, at) => `${stem}-${start + at}`),
  )
}

/** Returns the number of the pod that a claim is for, if the claim is one of this StatefulSet. */
function ordinalOf({ metadata: { name } }: KubeObject, set: KubeObject): number | undefined {
  const [, stem = '', ordinal] = /^(.*)-(\d+)$/.exec(name) ?? []
  return stemsOf(set).includes(stem) ? Number(ordinal) : undefined
}

/** Whether a claim is for one of the replicas that a StatefulSet wants. */
function isInUse(claim: KubeObject, set: KubeObject): boolean {
  const { start, end } = ordinalsOf(set)
  const ordinal = ordinalOf(claim, set) ?? -1
  return ordinal >= start && ordinal < end
}

/** Whether Kubernetes deletes a claim of a StatefulSet together with its pod. */
export const isCondemned = (claim: KubeObject, set: KubeObject | undefined): boolean =>
  set !== undefined &&
  specOf(set).persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete' &&
  !isInUse(claim, set)

/** Returns the claims that Kubernetes deletes, if they exist, when a write scales a StatefulSet down. */
export const scaledClaims = ({ object, live, predicted = object }: Write): KubeObject[] =>
  live && isStatefulSet(object)
    ? claimsOf(live)
        .map((name) => reference('v1', 'PersistentVolumeClaim', name, object.metadata.namespace))
        .filter((claim) => isCondemned(claim, predicted))
    : []

/** A claim that must outlive an upgrade of the chart of its StatefulSet. */
export interface Hold {
  readonly set: KubeObject
  readonly claim: KubeObject
}

export const isHeld = (claim: KubeObject | undefined): boolean =>
  claim?.metadata.annotations?.[heldAnnotation] !== undefined

/**
 * Returns the claims in use, whatever their policy, which the same upgrade may change. Adds those that an earlier run has left held.
 * A claim that the user has given to a namespace is safe already.
 */
export function holdsOf({ request, cluster }: Situation, charts: readonly KubeObject[]): Hold[] {
  const claims = Map.groupBy(
    cluster
      .all()
      .filter((live) => kindOf(live) === '/PersistentVolumeClaim' && !live.metadata.deletionTimestamp),
    ({ metadata }) => metadata.namespace,
  )
  const sets = new Set(charts.flatMap(cluster.renderedBy).flatMap((object) => cluster.get(object) ?? []))
  return [...sets]
    .filter(isStatefulSet)
    .flatMap((set) =>
      (claims.get(set.metadata.namespace) ?? [])
        .filter((claim) =>
          isHeld(claim)
            ? ordinalOf(claim, set) !== undefined
            : !request.discard_data && isInUse(claim, set) && !ownersOf(claim).some(isNamespace),
        )
        .map((claim) => ({ set, claim })),
    )
}

export const scalingLosses = (write: Write, cluster: Cluster): string[] =>
  scaledClaims(write).filter(cluster.get).map(cluster.labelOf)

export function autoscalerWarnings({ request, cluster }: Situation): Problem[] {
  const ignored = ignoredPaths(request, cluster)
  const fixed = cluster.indexOf(
    request.objects.filter(
      (object) =>
        setsReplicas(object) && !ignored(object).some((path) => /^spec(,replicas)?$/.test(path.join())),
    ),
  )
  return [...cluster.all(), ...request.objects].flatMap((scaler) => {
    const { apiVersion = 'apps/v1', kind = '', name = '' } = specOf(scaler).scaleTargetRef ?? {}
    const target = fixed(reference(apiVersion, kind, name, scaler.metadata.namespace))
    return target
      ? refusal(
          `each run resets the replicas of ${cluster.labelOf(target)}, which ${cluster.labelOf(scaler)} scales`,
          {
            text: 'Remove them from the manifest, or add to its item of cluster_manifests',
            lines: [`ignore_fields: [{ kind: ${kind}, name: ${name}, field: spec.replicas }]`],
          },
        )
      : []
  })
}
