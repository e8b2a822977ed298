import type { OutlineChange } from 'tsplay/kit'
import type { PlannedObject } from './summary.js'
import { objectLine, settingText } from './text.js'

const actions = { apply: 'create', change: 'change', delete: 'delete', forget: 'change' } as const

/** @param isKnown whether the objects were compared with the cluster */
export const objectChanges = (objects: readonly PlannedObject[], isKnown: boolean): OutlineChange[] =>
  objects.map(({ action, name, note, keys = [] }) => ({
    action: isKnown ? actions[action] : 'unknown',
    kind: 'object',
    text: `${action === 'apply' && isKnown ? 'create' : action} ${name}${note ? ` (${note})` : ''}`,
    details: keys.map(settingText),
  }))

export const objectLosses = (objects: readonly PlannedObject[]): string[] =>
  objects.filter(({ loses }) => loses).map(objectLine)
