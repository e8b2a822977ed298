import { z } from 'zod'
import { ModuleFailure } from '../kit/module.js'
import { defineControl } from './control.js'

/** A string, or a list of lines. */
export const message = z.union([z.string(), z.array(z.unknown()).transform((lines) => lines.join('\n'))])

export const failModule = defineControl({
  name: 'fail',
  doc: {
    summary: 'Fail with a message',
    examples: ['- fail: { msg: needs cgroup v2 }\n  when: facts.cgroup.version !== 2'],
  },
  args: z.strictObject({
    msg: message.default('Failed as requested from task').describe('Error message.'),
  }),
  readOnly: true,
  run(args) {
    throw new ModuleFailure(args.msg)
  },
})
