import { z } from 'zod'
import type { Summary } from '../../events.js'
import { text } from '../kit/schema.js'
import { reason } from './problem.js'

const texts = z.array(text).default([])

const isPattern = (source: string): boolean => {
  try {
    return Boolean(new RegExp(source))
  } catch {
    return false
  }
}

const actionOfMark = { '+': 'create', '~': 'change', '-': 'delete', '?': 'unknown' } as const

const part = z.strictObject({
  action: z.enum(['create', 'change', 'delete', 'unknown']).optional().describe('Default: `change`.'),
  mark: z.enum(['+', '~', '-', '?']).optional().describe('The same, as its mark.'),
  text,
  kind: text.optional().describe('What the last line counts it as, such as `chart`.'),
  verb: text.optional().describe('Its action in that line, such as `upgrade`.'),
  details: texts.describe('Lines below the change.'),
})

export const actionOf = ({ action, mark = '~' }: z.output<typeof part>) => action ?? actionOfMark[mark]

const change = part.extend({
  hosts: texts.describe('The hosts under which it is listed.'),
  parts: z
    .array(part)
    .default([])
    .describe('The changes that it sums up. They are counted, and only deletions are listed without `-v`.'),
})

const cover = z.strictObject({
  pattern: text
    .refine(isPattern, 'must be a regular expression')
    .optional()
    .describe(
      'Matches `ROLE MODULE: TEXT`, where TEXT is the line of a change, or the name of a task that prints. Without it, only shipped tasks match.',
    ),
  role: text.optional(),
  module: text.optional(),
  topic: text.optional().describe('The variable `tsplay_topic` of a shipped task.'),
  listed: z.boolean().optional().describe('List the matches, although a later cover would apply.'),
  hosts: z.array(text).optional().describe('Default: all hosts.'),
  counted_as: text
    .optional()
    .describe('Count the changes of shipped tasks under this name. Default: leave them out.'),
})

const turn = z.strictObject({
  phase: text.describe('`tsplay_phase` of a play, or the action of `tsplay_step`.'),
  subject: text.describe('A host of that play, or a subject of that action.'),
  proof: z
    .enum(['name', 'change'])
    .optional()
    .describe(
      '`name`: done only if `tsplay_step` names the host. `change`: also if a task changes the host.',
    ),
})

const step = z.union([
  text.transform((line) => ({ text: line, turns: [] })),
  z.strictObject({ text, turns: z.array(turn).describe('The run ticks the step when these are done.') }),
])

const machines = z.strictObject({
  kind: text.describe('What they are counted as, such as `node`.'),
  names: z.record(z.string(), text).describe('The name of each host in the plan.'),
  verbs: z.record(z.string(), text).describe('What the steps do to each host, such as `restart`.'),
})

/** The part of a reviewed plan that the playbook describes itself. The results of its tasks give the rest. */
export const outline = z.strictObject({
  changes: z.array(change).default([]).describe('Changed settings and objects.'),
  machines: machines.optional().describe('Counts the hosts instead of their changes.'),
  steps: z.array(step).default([]).describe('The steps, in their order.'),
  warnings: z.array(reason).default([]).describe('Warnings. A saved plan does not compare them.'),
  risks: texts.describe('Losses and outages.'),
  estimates: texts.describe(
    'Likely outages. They are listed with the risks, but a saved plan does not compare them.',
  ),
  skipped: texts.describe('The hosts that the plan leaves out. A saved plan compares them.'),
  covers: z.array(cover).default([]).describe('The results of tasks that the changes and steps stand for.'),
})

export type PlannedAction = ReturnType<typeof actionOf>
export type OutlineChange = z.input<typeof change>
export type OutlineInput = z.input<typeof outline>
export type Outline = z.output<typeof outline>

export type OutlinedSummary = Summary & {
  readonly outline?: Outline | undefined
  readonly empty?: boolean | undefined
  readonly secret?: boolean | undefined
}
