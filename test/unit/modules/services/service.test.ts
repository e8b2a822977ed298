import { expect, test } from 'vitest'
import { service } from '../../../../runner/modules/services/service.js'

const problems = (args: object) =>
  service.args.safeParse(args).error?.issues.map(({ path, message }) => `${path.join('.')} ${message}`)

test('requires name unless the task only sets daemon_reload', () => {
  expect(problems({ daemon_reload: true })).toBeUndefined()
  expect(problems({ daemon_reload: true, state: 'started' })).toEqual(['name is required'])
  expect(problems({})).toEqual(['name is required'])
})

test('accepts systemd arguments, which Ansible also passes through', () => {
  const args = {
    name: 'x',
    state: 'started',
    masked: 'no',
    no_block: true,
    force: true,
    daemon_reexec: false,
  }
  expect(problems(args)).toBeUndefined()
})
