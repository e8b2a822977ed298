import { maskSecrets, type Problem, wrongSetting } from 'tsplay/kit'
import { hasChange } from '../../cluster/releases.js'
import { inNamespace, type KubeObject } from '../../kubernetes/manifest.js'
import { mergeValues, scalarsOf, type Values } from '../chart/values.js'
import { parseValues } from '../input/scalars.js'
import type { Source } from '../input/source.js'
import { valuesText } from '../input/values-file.js'
import { chartSpec, isChartConfig, isHelmChart } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import { newerK3sAdvice, valuesSecretsSince, withValuesSecret } from './chart-secrets.js'

/* Encryption covers only Secrets. So what a plan masks must be in no HelmChart or HelmChartConfig. */

export const hasValuesSecrets = (release: string | null): boolean =>
  release === null || hasChange(release, valuesSecretsSince)

const takesValues = (object: KubeObject): boolean => isHelmChart(object) || isChartConfig(object)

/** Returns the values of an object. Helm reports a text that is invalid. */
export function inlineValues(object: KubeObject): Values | string {
  const { valuesContent = '', values = {} } = chartSpec(object)
  try {
    return mergeValues(parseValues('values', valuesContent), values)
  } catch {
    return valuesContent
  }
}

/** The fields that can hold a secret, and have no counterpart in a Secret. */
function otherFields(object: KubeObject): unknown {
  const { set, repo, chart } = chartSpec(object)
  return { set, repo, chart }
}

/** Short variables would match by chance. */
const containing = (data: unknown, variables: readonly string[]): string[] =>
  scalarsOf(data).filter((scalar) =>
    variables.some((text) => text.trim().length > 3 && scalar.includes(text.trim())),
  )

function differing(data: unknown, masked: unknown): string[] {
  if (typeof data !== 'object') return data === masked ? [] : [String(data)]
  return Object.entries(data ?? {}).flatMap(([key, value]) => differing(value, Object(masked)[key]))
}

/** Returns the scalars that the rule for secrets masks in whole or in part. */
const recognized = (data: unknown): string[] => differing(data, maskSecrets('', data))

/** Returns the secrets in the values of an object that only their source gives away. */
function knownSecrets(object: KubeObject, { secrets = [] }: Source, variables: readonly string[]): string[] {
  const values = inlineValues(object)
  // sops encrypts the text of the values as a whole.
  if (secrets.includes(chartSpec(object).valuesContent!)) return scalarsOf(values)
  return [...scalarsOf(values).filter((scalar) => secrets.includes(scalar)), ...containing(values, variables)]
}

function withoutInlineValues(object: KubeObject) {
  const { valuesContent = '', values, ...spec } = chartSpec(object)
  const all = values ? valuesText(inlineValues(object)) : valuesContent
  return withValuesSecret({ ...object, spec }, all)
}

/**
 * Moves the values of each HelmChart and HelmChartConfig into a Secret if they contain a secret. Lists the secrets that must stay
 * in the object as `exposed`.
 * @param variables the values of the secret variables
 * @param isEncrypted whether the values come from an encrypted file
 */
export function withChartSecrets(
  source: Source,
  variables: readonly string[],
  release: string | null,
  isEncrypted = false,
): Source {
  if (!source.objects.some(takesValues)) return source
  const results = source.objects.map((given) => {
    if (!takesValues(given)) return { chart: given, secret: undefined, known: [], exposed: [] }
    const object = inNamespace(given, source.namespace)
    const known = knownSecrets(object, source, variables)
    const inValues = [...known, ...recognized(inlineValues(object))]
    const elsewhere = [...containing(otherFields(object), variables), ...recognized(otherFields(object))]
    const moves = (isEncrypted || inValues.length > 0) && hasValuesSecrets(release)
    const exposed = [
      { object, in_values: true, secrets: moves ? [] : inValues },
      { object, in_values: false, secrets: elsewhere },
    ].filter(({ secrets }) => secrets.length > 0)
    return { known, exposed, ...(moves ? withoutInlineValues(object) : { chart: given, secret: undefined }) }
  })
  const known = results.flatMap((each) => each.known)
  return {
    ...source,
    objects: results.map(({ chart }) => chart),
    chart_secrets: results.flatMap(({ secret }) => secret ?? []),
    exposed: results.flatMap(({ exposed }) => exposed),
    ...(known.length > 0 && { secrets: [...new Set([...(source.secrets ?? []), ...known])] }),
  }
}

function placeOf({ origin }: Source, object: KubeObject) {
  if (origin !== undefined) return { setting: 'cluster_manifests', path: [origin] }
  return isHelmChart(object)
    ? { setting: 'cluster_charts', path: ['name', object.metadata.name] }
    : 'k3s_traefik_values'
}

/** Refuses each secret that would become plain text. One that already is must not hold up an upgrade of k3s. */
export const exposureProblems = (
  {
    sources,
    objects,
    k3s_release,
  }: { sources: readonly Source[]; objects: readonly KubeObject[]; k3s_release: string | null },
  cluster: Cluster,
): Problem[] => {
  const isWritten = cluster.isAmong(objects)
  return sources.flatMap((source) =>
    (source.exposed ?? []).flatMap(({ object, in_values, secrets }) => {
      const live = cluster.get(object)
      const stored = scalarsOf(live && [inlineValues(live), otherFields(live)])
      if (!isWritten(object) || secrets.every((secret) => stored.includes(secret))) return []
      const [cause, remedy] = in_values
        ? [`k3s ${k3s_release} cannot read values from a Secret`, newerK3sAdvice]
        : [
            'k3s reads set, repo and chart from no Secret',
            'Move it to the values, or to username and password of cluster_charts',
          ]
      return wrongSetting(
        placeOf(source, object),
        `a new secret of ${cluster.labelOf(object)} would be plain text in the cluster, because ${cause}`,
        remedy,
      )
    }),
  )
}
