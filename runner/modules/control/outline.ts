import { z } from 'zod'
import type { Summary } from '../../events.js'
import { text } from '../kit/schema.js'

const texts = z.array(text).default([])

const isPattern = (source: string): boolean => {
  try {
    return Boolean(new RegExp(source))
  } catch {
    return false
  }
}

const change = z.strictObject({
  mark: z.enum(['+', '~', '-', '?']).describe('Create, change, delete or unknown.'),
  text,
  hosts: texts.describe('Without hosts, the change is listed among the objects.'),
  details: texts.describe('Lines below the change.'),
})

const cover = z.strictObject({
  pattern: text
    .refine(isPattern, 'must be a regular expression')
    .describe(
      'Matches `ROLE MODULE: TEXT`, where TEXT is the line of a change, or the name of a task that prints.',
    ),
  hosts: z.array(text).optional().describe('Default: all hosts.'),
  counted_as: text
    .optional()
    .describe('Count the changes of shipped tasks under this name. Default: leave them out.'),
})

/** The part of a reviewed plan that the playbook describes itself. The results of its tasks give the rest. */
export const outline = z.strictObject({
  changes: z.array(change).default([]).describe('Changed settings and objects.'),
  steps: texts.describe('The steps, in their order.'),
  warnings: texts.describe('Warnings. A saved plan does not compare them.'),
  risks: texts.describe('Losses and outages.'),
  covers: z.array(cover).default([]).describe('The results of tasks that the changes and steps stand for.'),
})

export type Outline = z.output<typeof outline>

export type OutlinedSummary = Summary & { readonly outline?: Outline | undefined }
