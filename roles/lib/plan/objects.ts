import type { OutlineChange } from 'tsplay/kit'
import type { PlannedObject } from './summary.js'
import { objectLine, settingText } from './text.js'

const actions = {
  apply: 'create',
  change: 'change',
  delete: 'delete',
  forget: 'change',
  await: 'change',
} as const

const chartVerbs = {
  apply: 'install',
  change: 'upgrade',
  delete: 'uninstall',
  forget: 'forget',
  await: 'await',
} as const

/** A source with more changes than this gets one line. */
const maxListed = 3

function changeOf({ action, name, note, keys = [], chart }: PlannedObject, isKnown: boolean): OutlineChange {
  const verb = chart ? chartVerbs[action] : action === 'apply' ? 'create' : action
  return {
    action: isKnown ? actions[action] : 'unknown',
    kind: chart ? 'chart' : 'object',
    ...(isKnown && { verb }),
    text: `${isKnown ? verb : action} ${chart ? `chart ${chart}` : name}${note ? ` (${note})` : ''}`,
    details: keys.map(settingText),
  }
}

function groupOf(objects: readonly PlannedObject[], isKnown: boolean): OutlineChange {
  const parts = objects.map((object) => changeOf(object, isKnown))
  const counts = ['create', 'change', 'delete', 'forget', undefined]
    .map((verb) => [verb ?? 'apply', parts.filter((part) => part.verb === verb).length] as const)
    .filter(([, count]) => count > 0)
    .map(([verb, count], at) => `${count}${at > 0 ? '' : count > 1 ? ' objects' : ' object'} to ${verb}`)
  return {
    action: counts.length > 1 ? 'change' : parts[0]!.action,
    text: `${objects[0]!.source}: ${counts.join(', ')}`,
    details: [...new Set(objects.flatMap(({ images = [] }) => images))].map((image) => `image ${image}`),
    parts,
  }
}

/** @param answers whether the API has answered the survey, or the cluster is new. It may have gone down since. */
export function objectChanges(objects: readonly PlannedObject[], answers: boolean): OutlineChange[] {
  const isKnown = answers && !objects.some(({ unread }) => unread)
  const groups = Map.groupBy(objects, (object) => (!object.chart && object.source) || object)
  return [...groups.values()].flatMap((group) =>
    group.length <= maxListed ? group.map((object) => changeOf(object, isKnown)) : groupOf(group, isKnown),
  )
}

export const objectLosses = (objects: readonly PlannedObject[]): string[] =>
  objects.filter(({ loses }) => loses).map(objectLine)
