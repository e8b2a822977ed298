import { maskSecrets } from 'tsplay/kit'
import { contentOf } from 'tsplay/roles/kube_modules/lib/compare.js'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { leafChanges, leavesOf } from 'tsplay/roles/kube_plan/lib/changes.js'
import type { Setting } from 'tsplay/roles/kube_state/lib/request.js'
import { parseValues } from '../input/scalars.js'
import { isChartConfig, isHelmChart } from '../kinds.js'
import type { Write } from '../state/dry-run.js'

/** A former value may be a secret that no variable has any more. So only versions, switches and small amounts are shown. */
const isPublic = ({ name, before, after }: Setting): boolean =>
  /\.(image|tag|version)$/.test(name) ||
  [before, after].every((value) => /^(true|false|\d{1,3}|\d{1,4}(m|[KMGT]i?)|)$/.test(value ?? ''))

/** Returns the keys that differ, some with their values. */
export function changedKeys(before: unknown, after: unknown): Setting[] {
  const changes = (view: (data: unknown) => unknown): Setting[] =>
    leafChanges(leavesOf('', view(before)), leavesOf('', view(after)))
  const visible = new Map(changes((data) => maskSecrets('', data)).map((setting) => [setting.name, setting]))
  return changes((data) => data).map(({ name }) => {
    const setting = visible.get(name)
    return setting && isPublic(setting) ? setting : { name }
  })
}

/** A chart of k3s has its values as text. */
function comparable(object: KubeObject): unknown {
  if (!isHelmChart(object) && !isChartConfig(object)) return contentOf(object)
  const { valuesContent = '', ...spec } = (object.spec ?? {}) as { valuesContent?: string }
  try {
    return { ...contentOf(object), spec, values: parseValues('values', valuesContent) }
  } catch {
    // Helm reports invalid values.
    return contentOf(object)
  }
}

/** Returns the keys that a write changes in an existing object. They are unknown if its dry run has failed. */
export function writtenKeys({ live, predicted }: Write): Setting[] {
  const keys = live && predicted ? changedKeys(comparable(live), comparable(predicted)) : []
  return live?.kind === 'Secret' ? keys.map(({ name }) => ({ name })) : keys
}
