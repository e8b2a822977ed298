import { expect, test } from 'vitest'
import { type OpenrcSpec, planOpenrc, readOpenrc } from '../../../../runner/modules/services/openrc.js'
import { service } from '../../../../runner/modules/services/service.js'

const spec = (more: Partial<OpenrcSpec>): OpenrcSpec => ({
  name: 'sshd',
  runlevel: 'default',
  timeout: 300,
  sleep: 0,
  ...more,
})
const plan = (more: Partial<OpenrcSpec>, ...lines: string[]) => planOpenrc(spec(more), readOpenrc(lines))

test.each([
  ['started', 'status 3', 'start'],
  ['started', 'status 0', undefined],
  ['started', 'status 8', undefined],
  ['started', 'status 32', 'zap-start'],
  ['stopped', 'status 32', 'stop'],
  ['stopped', 'status 3', undefined],
  ['restarted', 'status 0', 'restart'],
  ['reloaded', 'status 0', 'reload'],
  ['reloaded', 'status 3', 'start'],
] as const)('chooses the action for the state %s when the service reports %s', (state, line, verb) => {
  expect(plan({ state }, 'there', line)?.data.verb).toBe(verb)
})

test('changes only the requested runlevel', () => {
  expect(plan({ enabled: true }, 'there', 'status 0', 'runlevel boot')).toMatchObject({
    summary: [{ action: 'create', verb: 'add', subject: 'sshd to default' }],
    differences: [{ before: 'started\nboot\n', after: 'started\nboot default\n' }],
  })
  expect(plan({ enabled: false, runlevel: 'boot' }, 'there', 'status 0', 'runlevel boot')?.summary).toEqual([
    { action: 'delete', verb: 'remove', subject: 'sshd from boot' },
  ])
  expect(plan({ enabled: true, runlevel: 'boot' }, 'there', 'status 0', 'runlevel boot')).toBeUndefined()
})

test('reports a missing service as a requirement only if it must be started', () => {
  expect(plan({ state: 'stopped', enabled: false }, 'absent')).toBeUndefined()
  expect(plan({ state: 'started' }, 'absent')?.requires).toEqual(['file:/etc/init.d/sshd'])
})

test('treats use: service as auto-detection', () => {
  expect(service.args.parse({ name: 'x', use: 'service' }).use).toBe('auto')
})
