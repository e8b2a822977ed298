import { type Problem, refusal, wrongSetting } from 'tsplay/kit'
import { isInvalid, type KubeObject } from '../../kubernetes/manifest.js'
import { objectsOf } from '../input/request.js'
import {
  chartSpec,
  groupOf,
  isBase,
  isCrd,
  isWorkload,
  kindOf,
  namespaceReference,
  releaseOf,
} from '../kinds.js'
import { newerK3sAdvice } from '../secrets/chart-secrets.js'
import { hasValuesSecrets } from '../secrets/recognized.js'
import { isUnknownKind, isWebhookDown, type Write, writeOf } from '../state/dry-run.js'
import type { ChartStep } from './charts.js'
import type { Situation } from './situation.js'

/** The writes before and after the charts. */
export interface Writes {
  /** Namespaces and CRDs. */
  readonly bases: Write[]
  readonly early: Write[]
  /** Objects that the API rejects until a chart or another object has changed. */
  readonly late: Write[]
  readonly refusals: Problem[]
}

/** The kinds that admission reads. */
const admissionKinds =
  /^(\/(Namespace|ResourceQuota|LimitRange|ServiceAccount)|(admissionregistration|scheduling|node|storage)\.k8s\.io\/.*)$/

const isBuiltIn = ({ apiVersion }: KubeObject): boolean =>
  /^(\w*|(rbac\.authorization|\w+)\.k8s\.io)$/.test(groupOf(apiVersion))

function definedKind(crd: KubeObject): string {
  const { group, names } = Object(crd.spec) as { group?: string; names?: { kind?: string } }
  return `${group}/${names?.kind}`
}

const lacksValuesSecrets = (rejection: string): boolean =>
  rejection.includes('unknown field "spec.valuesSecrets"')

function rejectionOf({ object, rejection = '' }: Write, { request, cluster }: Situation): Problem {
  const { origin, label = '' } =
    request.sources.find((source) => cluster.indexOf(objectsOf(source))(object)) ?? {}
  const cause = `the API rejects ${cluster.labelOf(object)}: ${rejection}`
  if (lacksValuesSecrets(rejection))
    return refusal(
      `this k3s cannot read the values of ${cluster.labelOf(object)} from a Secret`,
      newerK3sAdvice,
    )
  const advice = /immutable/.test(rejection)
    ? 'Undo the change, or give the object a new name'
    : `Correct the ${origin ? 'manifest' : label}`
  return origin
    ? wrongSetting({ setting: 'cluster_manifests', path: [origin] }, cause, advice)
    : { cause, remedies: [{ text: advice }] }
}

/** Orders the writes, and refuses each that the API rejects, unless an earlier step may cure that. */
export function planWrites(
  situation: Situation,
  writes: readonly Write[],
  steps: readonly ChartStep[],
  awaitsFiles: boolean,
): Writes {
  const { request, cluster } = situation
  const result: Writes = { bases: [], early: [], late: [], refusals: [] }
  const changed = writes.map(({ object }) => object)
  const isChanged = cluster.isAmong(changed)
  const newKinds = new Set(changed.filter(isCrd).map(definedKind))
  const installs = steps.length > 0 || awaitsFiles
  const chartNamespaces = steps
    .filter(({ chart, host }) => host || chartSpec(chart).createNamespace)
    .map(({ chart }) => releaseOf(chart).metadata.namespace)
  const addedNamespaces = new Set<string>()

  const mayBeCured = (object: KubeObject, rejection: string): boolean => {
    const others = changed.filter((each) => each !== object)
    if (isWebhookDown(rejection)) return true
    if (lacksValuesSecrets(rejection)) return request.changes_nodes && hasValuesSecrets(request.k3s_release)
    // An operator may create its CRDs, and an upgrade of the nodes adds kinds and fields.
    if (isUnknownKind(rejection))
      return (
        request.changes_nodes ||
        (groupOf(object.apiVersion).includes('.') && (installs || others.some(isWorkload)))
      )
    if (/already allocated/.test(rejection)) return installs || others.some(({ kind }) => kind === 'Service')
    if (/denied/.test(rejection))
      return installs || others.some((each) => (isBuiltIn(each) ? admissionKinds.test(kindOf(each)) : true))
    if (isInvalid(rejection))
      return !isBuiltIn(object) && groupOf(object.apiVersion) !== 'helm.cattle.io' && installs
    return installs || others.some((each) => admissionKinds.test(kindOf(each)))
  }
  const phaseOf = ({ object, rejection }: Write): Write[] | undefined => {
    if (rejection === undefined) return isBase(object) ? result.bases : result.early
    if (newKinds.has(kindOf(object))) return result.late
    const [, namespace] = /^namespaces "(.*)" not found$/.exec(rejection) ?? []
    if (namespace === undefined) return mayBeCured(object, rejection) ? result.late : undefined
    if (isChanged(namespaceReference(namespace))) return result.early
    if (!chartNamespaces.includes(namespace)) return installs ? result.late : undefined
    // The chart may need the object, so its namespace is created first.
    addedNamespaces.add(namespace)
    return result.early
  }

  const ofCharts = new Set(steps.flatMap((step) => step.writes))
  for (const write of writes) {
    const phase = phaseOf(write)
    if (!phase) result.refusals.push(rejectionOf(write, situation))
    else if (!ofCharts.has(write)) phase.push(write)
  }
  result.bases.push(...[...addedNamespaces].map((name) => writeOf(namespaceReference(name), undefined)))
  return result
}
