import { commandText, optionText } from 'tsplay/kit'
import type { KubeObject } from '../../../kubernetes/manifest.js'
import { isChart, isChartConfig, isRelease } from '../../kinds.js'
import type { Entry } from '../../state/record.js'
import { configuredChart } from '../leaving-charts.js'
import { someOf } from '../names.js'
import { managerOf } from '../ownership.js'
import type { Situation } from '../situation.js'
import type { Dependencies } from './dependencies.js'
import type { LeavingSource } from './sources.js'

/*
 * The verdict on one object that has left the inventory. `in-use.ts` may overrule it for all objects of an operator, and
 * `../removals.ts` combines the two.
 */

export interface RemovalContext extends Situation {
  readonly dependencies: Dependencies
  /** The files that have left extra_manifests. */
  readonly droppedFiles: readonly string[]
}

export interface Verdict {
  readonly entry: Entry
  /** `forget` leaves the object in the cluster for good. `keep` also leaves it in the record, for a later run. */
  readonly action: 'delete' | 'forget' | 'keep'
  /** For `keep`, it says what would delete the object. */
  readonly reason: string
}

/** The first rule that applies decides. */
export function verdictOf(entry: Entry, source: LeavingSource, context: RemovalContext): Verdict {
  if (source.isExplicit) return { entry, action: 'delete', reason: 'it has state: absent' }
  const obstacle = reasonToKeep([entry], source, context)
  if (obstacle) return { entry, action: 'keep', reason: obstacle }
  const owner = reasonToForget(entry, context)
  if (owner) return { entry, action: 'forget', reason: owner }
  return { entry, action: 'delete', reason: 'tsplay has created it, and nothing needs it' }
}

/** Returns why an object is not tsplay's to delete. */
export function reasonToForget(entry: Entry, context: RemovalContext): string | undefined {
  const { cluster, dependencies } = context
  const live = cluster.get(entry.object)!
  if (entry.isInitial || dependencies.isHandedOver(live)) return 'it has state: initial'
  if (dependencies.isUnmanaged(live)) return 'it has state: unmanaged'
  if (dependencies.isInRequestedChart(live)) return 'a requested chart has it'
  const manager = managerOf(live, entry, context)
  if (manager) return `${manager} manages it`
  if (!entry.ours) return 'tsplay did not create it'
  return configuresForeignChart(entry, context) ? 'only its failure policy remains' : undefined
}

/** Without its HelmChartConfig, k3s would uninstall such a chart after a failed upgrade. */
function configuresForeignChart({ object, file }: Entry, context: RemovalContext): boolean {
  const { cluster, record, dependencies } = context
  const chart = isChartConfig(object) && file === undefined && configuredChart(object, context)
  if (!chart) return false
  const isRecorded = cluster.isAmong(record.entries.map((entry) => entry.object))
  return !dependencies.isWanted(chart) && !isRecorded(chart)
}

/** Returns why this run can neither delete nor forget these entries. */
export function reasonToKeep(
  entries: readonly Entry[],
  source: LeavingSource,
  context: RemovalContext,
): string | undefined {
  const deletable = entries.filter((entry) => !reasonToForget(entry, context))
  const objects = deletable.map(({ object }) => context.cluster.get(object)!)
  const changing = entries.filter((entry) => deletable.includes(entry) || isChangedByForgetting(entry))
  return (
    dataObstacle(objects, context, source) ??
    (changing.every((entry) => isInScope(entry, context)) ? undefined : scopeAdvice()) ??
    dependentsObstacle(objects, context)
  )
}

/** A file is then deleted, and our HelmChartConfig loses its values. */
const isChangedByForgetting = ({ object, file, ours }: Entry): boolean =>
  Boolean(file) || (ours === true && isChartConfig(object))

/** Only `apply` without a limit has the scope `all`. */
function isInScope({ object, file }: Entry, { request: { scope }, droppedFiles }: RemovalContext): boolean {
  if (scope === 'all') return true
  // Without tsplay, k3s would have deleted an object that has left its file.
  if (file !== undefined) return !droppedFiles.includes(file)
  return scope === 'objects' && !isRelease(object)
}

export const scopeAdvice = (): string => `To delete it, run ${commandText('apply')} without --limit`

/** Volumes, namespaces and CRDs are data. Whatever would delete one needs consent. */
export function dataObstacle(
  objects: readonly KubeObject[],
  context: RemovalContext,
  source?: LeavingSource,
): string | undefined {
  const losses = objects.flatMap(context.dependencies.losses)
  if (losses.length === 0 || isConsented(context, source)) return undefined
  const ownName = objects.length === 1 && context.cluster.labelOf(objects[0]!)
  const names = losses.map((name) => (name === ownName ? 'its content' : name))
  return `To delete it with ${someOf(names, 5)}, ${discardAdvice(source?.isPartial ? undefined : source?.name)}`
}

/** For a chart, the plan is refused instead. */
function dependentsObstacle(
  objects: readonly KubeObject[],
  { dependencies }: RemovalContext,
): string | undefined {
  const requested = objects.filter((live) => !isChart(live)).flatMap(dependencies.dependents)
  return requested.length > 0
    ? `Its deletion would take the requested ${someOf(requested)} with it`
    : undefined
}

export const isConsented = ({ request }: Situation, source?: LeavingSource): boolean =>
  request.scope === 'all' && (request.discard_data || Boolean(source?.consents.length))

/** Names the consent for one source, or for all. An option that loses data is never part of a command to copy. */
export const discardAdvice = (source?: string): string =>
  `add ${optionText(source === undefined ? 'discard_data' : 'discard_sources', source, 'apply')} to ${commandText('apply')}`
