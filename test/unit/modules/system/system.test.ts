import { expect, test } from 'vitest'
import { authorizedKey } from '../../../../runner/modules/system/authorized-key.js'
import { cron } from '../../../../runner/modules/system/cron.js'
import { editCrontab } from '../../../../runner/modules/system/lib/crontab.js'
import { timezone } from '../../../../runner/modules/system/timezone.js'

const job = (raw: Record<string, unknown>, lines: string[] = [], userField = '') =>
  editCrontab({ ...cron.args.parse({ name: 'a', job: 'run %', ...raw }), userField }, lines)

test('cron identifies a job by the comment above it', () => {
  const other = ['#Ansible: b', '* * * * * x']
  expect(job({ minute: 5 }, other)).toEqual([...other, '#Ansible: a', '5 * * * * run %'])
  expect(job({ special_time: 'daily' }, ['#Ansible: a', '1 * * * * old', ...other], 'root')).toEqual([
    '#Ansible: a',
    '@daily root run %',
    ...other,
  ])
  expect(job({ disabled: true })).toEqual(['#Ansible: a', '#* * * * * run %'])
  expect(job({ state: 'absent' }, ['#Ansible: a', '1 * * * * old', ...other])).toEqual(other)
  expect(job({ state: 'absent' }, other)).toEqual(other)
})

test('cron inserts a new variable at the top, and updates an existing one in place', () => {
  expect(job({ name: 'PATH', env: true, job: '/bin' }, ['x'])).toEqual(['PATH="/bin"', 'x'])
  expect(job({ name: 'PATH', env: true, job: '/bin' }, ['x', 'PATH = y'])).toEqual(['x', 'PATH="/bin"'])
})

test('cron updates and removes all assignments of a variable, and accepts an empty value', () => {
  const lines = ['MAILTO=a', 'x', 'MAILTO=b']
  expect(job({ name: 'MAILTO', env: true, job: '' }, lines)).toEqual(['MAILTO=""', 'x', 'MAILTO=""'])
  expect(job({ name: 'MAILTO', env: true, state: 'absent' }, lines)).toEqual(['x'])
})

test('cron returns the names of jobs and variables', () => {
  const args = cron.args.parse({ name: 'PATH', env: true, job: '/bin' })
  const lines = ['MAILTO=a', '#Ansible: b', '* * * * * X=1 run']
  expect(cron.result!(args, { kind: 'table', lines })).toMatchObject({
    jobs: ['b'],
    envs: ['PATH', 'MAILTO'],
  })
})

test.each([
  [cron, { name: 'a', job: 'x', minute: '* * * * root' }],
  [cron, { name: 'a\nb', job: 'x' }],
  [cron, { name: 'a', job: 'x', cron_file: '../x' }],
  [timezone, { name: '../../etc/shadow' }],
  [timezone, { name: '$(id)' }],
  [authorizedKey, { user: 'root', key: 'ssh-rsa' }],
  [authorizedKey, { user: '-x', key: 'ssh-rsa AAAA' }],
])('rejects invalid arguments: %#', (module, raw) => expect(module.args.safeParse(raw).success).toBe(false))
