import type { KubeObject } from '../../kubernetes/manifest.js'
import { mapScalars, scalarsOf } from '../chart/values.js'
import { objectsOf, releaseOfArgs } from '../input/request.js'
import type { Situation } from '../plan/situation.js'
import { hasSecretValues, withInlineValues } from './chart-secrets.js'
import { inlineValues } from './recognized.js'

/** Returns a copy of data with `***` for each scalar that may be secret. */
export type Hide = <T>(data: T) => T

/**
 * Returns the `Hide` of each object or release that comes, or last came, from an encrypted file. The run's mask misses short
 * and former values, so this shows only the scalars that the files have in plain text now.
 */
export function hidingOf({ request, record, cluster }: Situation): (object: KubeObject) => Hide | undefined {
  const wasEncrypted = cluster.indexOf(
    record.entries.flatMap(({ object, isEncrypted }) => (isEncrypted ? object : [])),
  )
  const findSecret = cluster.indexOf(request.chartSecrets)
  const hides = new Map<string, Hide>()
  const add = (object: KubeObject, content: unknown, secrets: readonly string[] | undefined): void => {
    if (!secrets && !wasEncrypted(object)) return
    const plain = scalarsOf(content).filter((scalar) => !secrets?.includes(scalar))
    const visible = new Set([...plain, ...scalarsOf(cluster.locate(object))])
    hides.set(cluster.idOf(object), (data) =>
      mapScalars(data, (scalar) => (visible.has(String(scalar)) ? scalar : '***')),
    )
  }
  const secretValues = (chart: KubeObject): unknown =>
    hasSecretValues(chart) ? inlineValues(withInlineValues(chart, findSecret)) : {}
  for (const source of request.sources)
    for (const object of objectsOf(source)) {
      // Without a Secret, the text of the values has the secrets.
      const isExposed = source.exposed?.some((each) => cluster.idOf(each.object) === cluster.idOf(object))
      add(object, isExposed ? inlineValues(object) : [object, secretValues(object)], source.secrets)
    }
  for (const chart of request.charts) add(releaseOfArgs(chart), chart.release_values, chart.secrets)
  return (object) => hides.get(cluster.idOf(object))
}
