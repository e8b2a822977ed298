import { maskSecrets, sha256 } from 'tsplay/kit'
import { contentOf } from '../../kubernetes/compare.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { leafChanges, leavesOf } from '../../plan/changes.js'
import type { Setting } from '../../state/request.js'
import { archiveDigest } from '../chart/archive.js'
import { parseValues } from '../input/scalars.js'
import { chartSpec, isChartConfig, isCrd, isHelmChart } from '../kinds.js'
import type { Hide } from '../secrets/hiding.js'
import type { Write } from '../state/dry-run.js'

/** A former value may be a secret that no variable has any more. So only versions, switches and small amounts are shown. */
const isPublic = ({ name, before, after }: Setting): boolean =>
  /\.(image|tag|version)$/.test(name) ||
  [before, after].every((value) => /^(true|false|\d{1,3}|\d{1,4}(m|[KMGT]i?)|)$/.test(value ?? ''))

/** Returns the keys that differ, some with their values. */
export function changedKeys(before: unknown, after: unknown, hide: Hide = (data) => data): Setting[] {
  const changes = (view: (data: unknown) => unknown): Setting[] =>
    leafChanges(leavesOf('', view(before)), leavesOf('', view(after)))
  const visible = new Map(
    changes((data) => maskSecrets('', hide(data))).map((setting) => [setting.name, setting]),
  )
  return changes((data) => data).map(({ name }) => {
    const setting = visible.get(name)
    return setting && isPublic(setting) ? setting : { name }
  })
}

/** Replaces the archive in a HelmChart by its digest. It is long, and may have secrets. */
export function withoutArchive(object: KubeObject): KubeObject {
  const spec = chartSpec(object)
  return isHelmChart(object) && spec.chartContent
    ? { ...object, spec: { ...spec, chartContent: `(archive ${archiveDigest(spec.chartContent)})` } }
    : object
}

/** Lists the changed images among the keys, without their registries if these stay. */
export const changedImages = (keys: readonly Setting[]): string[] =>
  keys.flatMap(({ name, before, after }) => {
    if (!name.endsWith('.image') || !after) return []
    const split = (image: string) => /^(.*?)(?::([^:/@]+))?(@.*)?$/s.exec(image)!.slice(1)
    const [from, oldTag] = split(before ?? '')
    const [to, newTag] = split(after)
    if (from === to && oldTag !== newTag)
      return `${to!.split('/').at(-1)} ${oldTag ?? 'latest'} → ${newTag ?? 'latest'}`
    return (before ? `${before} → ${after}` : after).replace(/(@sha256:\w{12})\w+/g, '$1')
  })

/** A chart of k3s has its values as text. */
function comparable(object: KubeObject): unknown {
  if (isCrd(object)) {
    // One key stands for a schema, which has thousands.
    const { versions = [], ...spec } = object.spec as { versions?: { schema?: object }[] }
    const short = versions.map((version) => ({
      ...version,
      schema: sha256(JSON.stringify(version.schema ?? {})),
    }))
    return { ...contentOf(object), spec: { ...spec, versions: short } }
  }
  if (!isHelmChart(object) && !isChartConfig(object)) return contentOf(object)
  const { valuesContent = '', ...spec } = chartSpec(withoutArchive(object))
  try {
    return {
      ...contentOf(object),
      spec,
      values: valuesContent ? parseValues('values', valuesContent) : undefined,
    }
  } catch {
    // Helm reports invalid values.
    return contentOf(object)
  }
}

/** Returns the keys that a write changes in an existing object. They are unknown if its dry run has failed. */
export function writtenKeys({ live, predicted }: Pick<Write, 'live' | 'predicted'>, hide?: Hide): Setting[] {
  const keys = live && predicted ? changedKeys(comparable(live), comparable(predicted), hide) : []
  return live?.kind === 'Secret' ? keys.map(({ name }) => ({ name })) : keys
}
