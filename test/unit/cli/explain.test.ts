import { expect, it } from 'vitest'
import { explainCommand } from '../../../runner/cli/commands/explain.js'
import { temporaryFolder } from '../../support/playbook.js'

it('prints a role variable once although the role is loaded several times', async () => {
  const cwd = temporaryFolder({
    'site.yml': '- { hosts: all, roles: [r], tasks: [import_role: { name: r, tasks_from: other }] }',
    'roles/r/vars/main.yml': 'x: 1',
    'roles/r/tasks/main.yml': '- ping:',
    'roles/r/tasks/other.yml': '- ping:',
  })
  const output: string[] = []
  const stdout = { write: (text: string) => output.push(text) }
  await explainCommand(['-i', 'h,', 'h', 'x', 'site.yml'], { stdout, stderr: stdout, cwd })
  expect(output.join('')).toMatch(/^x = 1\n {2}set by .*\n$/)
})
