import { z } from 'zod'
import { text } from '../kit/schema.js'

const remedy = z.strictObject({
  text,
  command: text.optional(),
  repeat: z.boolean().optional(),
  options: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
  limit: text.nullable().optional(),
  lines: z.array(text).optional(),
})

const remedies = z.array(z.union([text.transform((sentence) => ({ text: sentence })), remedy]))

const place = z.strictObject({ setting: text, path: z.array(text).optional(), host: text.optional() })

/** A message, or a `Problem`. */
export const reason = z.union([
  text,
  z.strictObject({
    code: text.optional(),
    cause: text,
    place: place.optional(),
    remedies: remedies.optional(),
  }),
])

/** The arguments that make the message of `fail` or `assert` the cause of a problem. */
export const problemArguments = {
  problems: z
    .array(reason)
    .optional()
    .describe('Instead of the message: several, each as text, or with `cause`, `place` and `remedies`.'),
  code: text.optional().describe('A stable name of the problem, for scripts that read the JSON output.'),
  setting: text.optional().describe('The variable that is wrong. Its line is shown.'),
  remedies: remedies
    .optional()
    .describe(
      'Ways out. Each is a sentence, or has `text` with `lines` to copy, a `command`, or `repeat: true`; the last two take `options` and `limit`.',
    ),
}
