import { type Problem, refusal, wrongSetting } from 'tsplay/kit'
import { originOf } from '../input/origin.js'
import { objectsOf, releaseOfArgs, sourceKey } from '../input/request.js'
import { isChart } from '../kinds.js'
import { unusedFields } from './fields.js'
import type { Entries } from './ownership.js'
import type { Removals } from './removal/decide.js'
import type { Situation } from './situation.js'

export const emptiedProblem = (name: string): Problem =>
  refusal(`${name} is empty, but had objects`, 'Restore it; or, to delete them, remove it from the inventory')

export const fieldProblems = ({ request }: Situation): Problem[] =>
  unusedFields(request).map(({ origin, field }) =>
    wrongSetting(
      { setting: 'cluster_manifests', path: ['ignore_fields', field] },
      `ignore_fields has no effect: no such object of ${origin} sets ${field}`,
      'Correct the path, or delete it',
    ),
  )

/** Refuses duplicates, and files that have lost their content. Format 1 of the record does not tell the file of an object. */
export function inputProblems({ request, record, cluster }: Situation, { dropped }: Entries): Problem[] {
  const seen = new Set([...request.absent, ...request.unmanaged].map(cluster.idOf))
  const duplicates = [...request.objects, ...request.charts.map(releaseOfArgs)].filter(
    (object) => seen.size === seen.add(cluster.idOf(object)).size,
  )
  const emptied = request.sources
    .filter(({ file, state }) => file === 'empty' && state !== 'absent')
    .filter((each) =>
      dropped.some(
        ({ source, object }) => source === sourceKey(each) || (record.needsMigration && !isChart(object)),
      ),
    )
  return [
    ...duplicates.map((object) => {
      const labels = request.sources
        .filter((each) => cluster.indexOf(objectsOf(each))(object))
        .map(({ label }) => originOf(label))
      return refusal(
        `requested more than once: ${cluster.labelOf(object)}`,
        `Keep only one, in ${[...new Set(labels)].join(' or ') || 'cluster_charts'}`,
      )
    }),
    ...emptied.map(({ label }) => emptiedProblem(label)),
  ]
}

/** Warns of a plan that looks like the result of missing or outdated input. */
export function inputWarnings(
  { request, record, cluster }: Situation,
  { requested }: Entries,
  { deleted }: Removals,
  changes: boolean,
): string[] {
  const isRecorded = cluster.isAmong(record.entries.map(({ object }) => object))
  const deletesAll =
    deleted.some(({ isExplicit }) => !isExplicit) && !requested.some(({ object }) => isRecorded(object))
  const [, lacking] = request.checkout
  return [
    deletesAll &&
      'the inventory requests none of the recorded objects: check that no file or variable is missing',
    changes &&
      lacking !== undefined &&
      `the objects were last changed from commit ${lacking.slice(0, 12)}, which this checkout lacks: it may be older`,
  ].filter((text) => text !== false)
}
