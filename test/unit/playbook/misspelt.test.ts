import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadPlan } from '../../../runner/playbook/load.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const files = {
  'roles/web/meta/argument_specs.yaml':
    'argument_specs: { main: { options: { web_port: { type: int }, web_name: {}, web_root: {} } } }\n',
  'roles/web/tasks/main.yaml': '- debug: { msg: "<%= vars.web_nam ?? 1 %>" }\n',
}
const warnings = (stderr: string) =>
  [...stderr.matchAll(/uses the variable '(\w+)' \[unused-variable\][\s\S]*?did you mean '(\w+)'/g)].map(
    ([, name, suggestion]) => `${name} ${suggestion}`,
  )

it.each([
  ['web_prot', ['web_prot web_port']],
  ['web_prt', ['web_prt web_port']],
  ['web_ports', ['web_ports web_port']],
  ['web_pork', ['web_pork web_port']],
  // No warning for an unrelated name, a name that is read through `vars`, or a name that differs only by a digit.
  ['web_address', []],
  ['web_nam', []],
  ['web_root2', []],
])('warns if an unused variable looks like a misspelt role variable: %s', async (name, expected) => {
  const inventory = `all: { hosts: { h1: { ansible_connection: local } }, vars: { ${name}: 1 } }\n`
  const site = '- hosts: all\n  gather_facts: false\n  roles: [web]\n'
  const ran = await play(site, { files: { ...files, 'inventory.yaml': inventory } })
  expect(warnings(ran.stderr)).toEqual(expected)
  expect(ran.exitCode).toBe(0)
  const withExtraVar = await play(site, { files, args: ['-e', `${name}=1`] })
  expect(warnings(withExtraVar.stderr)).toEqual(expected)
  expect(withExtraVar.stderr).toMatch(expected.length > 0 ? /^warning: -e: nothing uses/ : /^$/)
})

describe('playbook options', () => {
  const site = `- description: Greets.
  options: { user: the name, namespace: the place }
- hosts: all
  gather_facts: false
  tasks: [{ debug: { msg: "<%= vars.users ?? 1 %> <%= roles ?? 2 %>" }, vars: { roles: 1 } }]
`
  const files = {
    'typo.yaml': 'namspace: shop\n',
    'shared.yaml': 'namespaces: [shop]\nuse: 1\n',
    'inventory.yaml': 'all: { hosts: { h1: { ansible_connection: local, used: 1 } } }\n',
  }

  it.each([
    ['namspace=shop', 1],
    ['namespaces=shop', 1],
    ['NAMESPACE=shop', 1],
    ['usr=alice', 1],
    ['{"nmespce": "shop"}', 1],
    ['@typo.yaml', 1],
    ['@shared.yaml', 0],
    // The playbook reads `users`, and the inventory defines `used`.
    ['users=alice', 0],
    ['used=2', 0],
    ['branch=main', 0],
  ])('-e %s exits with %i', async (given, exitCode) => {
    const dir = temporaryFolder()
    const ran = await play(site, { dir, files, args: ['-e', given.replace('@', `@${dir}/`)] })
    expect(ran.exitCode).toBe(exitCode)
    if (exitCode === 1) expect(ran.stderr).toMatch(/did you mean '(namespace|user)'/)
  })

  it.each([
    ['kubeconfig.yaml', 'namspace', 'namespace'],
    ['scale.yaml', 'replica', 'replicas'],
    ['remove-node.yaml', 'nodes', 'node'],
    ['upgrade.yaml', 'k3s_verison', 'k3s_version'],
    ['cluster.yaml', 'discard_setting', 'discard_settings'],
  ])('%s rejects -e %s', (playbook, name, suggestion) => {
    const cwd = resolve(import.meta.dirname, '../../..')
    const inventories = [`${cwd}/inventories/ha.yaml`]
    const options = { cwd, inventories, playbooks: [playbook], files: diskFiles() }
    expect(() => loadPlan({ ...options, extraVars: new Map([[name, '1']]) })).toThrow(
      expect.objectContaining({
        diagnostics: [expect.objectContaining({ hint: expect.stringContaining(`'${suggestion}'`) })],
      }),
    )
  })
})
