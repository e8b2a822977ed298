import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const module = `import { defineModule, z } from 'tsplay'
export default defineModule({
  name: 'wary',
  doc: { summary: 'Warn', examples: [] },
  args: z.strictObject({}),
  probe: async () => null,
  diff: () => undefined,
  apply: async () => ({}),
  result: () => ({ warnings: ['mind the gap'] }),
})`

it('shows the warnings of a module, except with no_log', async () => {
  const playbook = '- { hosts: web, gather_facts: false, tasks: [wary: {}, { wary: {}, no_log: true }] }'
  const { events, stderr } = await play(playbook, { files: { 'library/wary.ts': module } })
  expect(stderr).toBe('')
  expect(events.filter(({ type }) => type === 'message')).toMatchObject([
    { level: 'warning', text: 'h1: wary: mind the gap' },
  ])
})
