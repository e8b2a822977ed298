import { type Problem, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { kindOf, reference } from '../kinds.js'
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

export const setsReplicas = (object: KubeObject): boolean => specOf(object).replicas !== undefined

function claimsOf(set: KubeObject): string[] {
  const { replicas = 1, ordinals, volumeClaimTemplates = [] } = specOf(set)
  return volumeClaimTemplates.flatMap(({ metadata }) =>
    Array.from(
      { length: replicas },
      (_, at) => `${metadata.name}-${set.metadata.name}-${at + (ordinals?.start ?? 0)}`,
    ),
  )
}

/** Returns the claims that Kubernetes deletes, if they exist, when a write scales a StatefulSet down. */
export function scaledClaims({ object, live, predicted = object }: Write): KubeObject[] {
  const policy = specOf(predicted).persistentVolumeClaimRetentionPolicy?.whenScaled
  if (!live || kindOf(object) !== 'apps/StatefulSet' || policy !== 'Delete') return []
  const remaining = claimsOf(predicted)
  return claimsOf(live)
    .filter((name) => !remaining.includes(name))
    .map((name) => reference('v1', 'PersistentVolumeClaim', name, object.metadata.namespace))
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
