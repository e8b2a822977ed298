import { z } from 'zod'
import { text } from '../kit/schema.js'
import { defineControl } from './control.js'
import { outline } from './outline.js'

export const setSummaryModule = defineControl({
  name: 'set_summary',
  doc: {
    summary: 'End the output of the run with a section of text',
    description:
      'The section follows the recap, and begins the HTML report. In JSON output it is in `run_finished.summaries`. It replaces an ' +
      'earlier section with the same title. The task runs for the first host only.',
    examples: ['- set_summary: { title: Next, lines: [open https://shop.example.com] }'],
  },
  args: z.strictObject({
    title: text.describe('The heading.'),
    lines: z.array(text).describe('The text, for people.'),
    data: z.unknown().optional().describe('The same for programs; only the JSON output has it.'),
    rows: z
      .array(
        z.strictObject({
          text: z.string(),
          indent: z.number().default(0),
          isVerbatim: z.boolean().default(false),
        }),
      )
      .optional()
      .describe('`lines` as rows that a terminal wraps, unless they are verbatim.'),
    secret: z
      .boolean()
      .optional()
      .describe(
        'Leave it out of the output and the reports. Only a command that prints the section `Result` shows it.',
      ),
    empty: z
      .boolean()
      .optional()
      .describe(
        'With the title `Result`: the lines only say that there is none, so they go to standard error.',
      ),
    outline: outline
      .optional()
      .describe('With the title `Plan`: what `tsplay apply` shows instead of `lines`.'),
  }),
  once: true,
  run(summary, control) {
    control.setSummary(summary)
    return {}
  },
})
