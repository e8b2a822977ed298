import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({ data: text.default('pong').describe('Value to return as `ping`.') })

type Args = z.output<typeof args>

const script = shellScript('ping', 'probe', ['data'], `printf '%s' "$data"`)

/** Checks that the host is reachable and can run scripts. */
export const ping = defineModule({
  name: 'ping',
  doc: {
    summary: 'Check that the host can be connected to',
    examples: ['- name: Check the connection\n  ping:'],
  },
  args,
  async probe(host, args: Args) {
    return (await host.query(script({ data: args.data }))).stdout.toString('utf8')
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, answer) => ({ ping: answer }),
})
