import { type Controller, defineModule, z } from 'tsplay'
import { joinWords, runScript, text, withoutNul } from 'tsplay/kit'
import { joinedScript } from 'tsplay/roles/lib/k3s/reset-script.js'

const args = z.strictObject({
  action: z.enum(['look', 'remove']).describe('`look` only lists the items that `remove` deletes.'),
  inputs: withoutNul(z.record(z.string(), text)).describe(
    'The inputs that `files/reset/10-inputs.sh` names.',
  ),
})

type Args = z.output<typeof args> & { readonly program?: Buffer }

/** Converts the arguments to those of the `script` module. */
const asScript = ({ action, inputs, program }: Args) => ({
  cmd: joinWords(['reset.sh', action, ...Object.entries(inputs).map(([name, value]) => `${name}=${value}`)]),
  stdin_add_newline: true,
  strip_empty_ends: true,
  decrypt: true,
  program: program!,
})

export const k3sResetScript = defineModule({
  name: 'k3s_reset_script',
  doc: {
    summary: 'Find or remove k3s on a host',
    description: 'Runs the parts in `files/reset/` of the role as one script. Returns the same as `script`.',
    examples: ['- k3s_reset_script: { action: look, inputs: <%= k3s_reset_inputs %> }'],
  },
  args: args as z.ZodType<Args>,
  canOverlap: true,
  prepare: async (args: Args, controller: Controller): Promise<Args> => ({
    ...args,
    program: Buffer.from(joinedScript(controller.find('files', 'reset'))),
  }),
  probe: async (_host, _args: Args) => ({}),
  diff: (args, state) => runScript.diff(asScript(args), state),
  apply: (host, args, change) => runScript.apply(host, asScript(args), change),
  result: (args, state) => runScript.result!(asScript(args), state),
})
