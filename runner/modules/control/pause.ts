import { z } from 'zod'
import { bool, seconds } from '../kit/schema.js'
import { defineControl } from './control.js'

export const pauseModule = defineControl({
  name: 'pause',
  once: true,
  doc: {
    summary: 'Pause the run, or ask for input',
    description:
      'The task runs once per batch. With a duration, Enter continues at once; check mode does not wait. Without a ' +
      'duration, it waits for input, which is returned as `user_input`. Ctrl-C stops the run.',
    examples: [
      '- pause: { seconds: 10 }',
      '- pause: { prompt: Press Enter to continue }\n  register: answer',
      '- pause: { minutes: 1, prompt: Waiting for the load balancer }',
    ],
  },
  args: z
    .strictObject({
      seconds: seconds.optional().describe('Maximum time to wait.'),
      minutes: seconds.optional().describe('Maximum time to wait.'),
      prompt: z.string().optional().describe('Text to print.'),
      echo: bool.default(true).describe('Show the input while it is typed.'),
    })
    .refine(
      (value) => value.seconds === undefined || value.minutes === undefined,
      'set either seconds or minutes',
    ),
  async run(args, control) {
    const time = args.seconds ?? (args.minutes === undefined ? undefined : args.minutes * 60)
    const start = new Date()
    let user_input = ''
    if (time === undefined) {
      const text = args.prompt ?? 'Press Enter to continue'
      user_input = await control.prompt(text, { private: !args.echo })
    } else if (!control.checkMode) await control.sleep(time * 1000, args.prompt)
    return { fields: { ...pauseFields(start, new Date()), user_input, echo: args.echo, rc: 0 } }
  },
})

/** Returns the timing fields of Ansible's result. */
function pauseFields(start: Date, stop: Date) {
  const seconds = (stop.getTime() - start.getTime()) / 1000
  const stdout = `Paused for ${Math.round(seconds * 100) / 100} seconds`
  return { start: start.toISOString(), stop: stop.toISOString(), delta: Math.floor(seconds), stdout }
}
