import { z } from 'zod'
import { type Reason, withDefaultCode } from '../../problems.js'
import { ModuleFailure } from '../kit/module.js'
import { defineControl } from './control.js'
import { problemArguments } from './problem.js'

/** A string, or a list of lines. */
export const message = z.union([z.string(), z.array(z.unknown()).transform((lines) => lines.join('\n'))])

/** Returns the message, as a problem if the task has its other parts. */
export const reasonOf = (
  cause: string,
  { code, setting, remedies, problems = [] }: z.output<z.ZodObject<typeof problemArguments>>,
): Reason | Reason[] => {
  if (problems.length > 0) return code ? withDefaultCode(code, problems) : problems
  return code || setting || remedies
    ? { code, cause, place: setting ? { setting } : undefined, remedies }
    : cause
}

export const failModule = defineControl({
  name: 'fail',
  doc: {
    summary: 'Fail with a message',
    examples: ['- fail: { msg: needs cgroup v2 }\n  when: facts.cgroup.version !== 2'],
  },
  args: z.strictObject({
    msg: message.default('Failed as requested from task').describe('Error message.'),
    ...problemArguments,
  }),
  readOnly: true,
  run(args) {
    throw new ModuleFailure(reasonOf(args.msg, args))
  },
})
