import { expect, it } from 'vitest'
import { runDoc } from '../../../runner/cli/commands/doc.js'
import { helpers } from '../../../runner/expression/index.js'
import { documentedVariables } from '../../../runner/library/role-options.js'
import { magicVariables } from '../../../runner/vars/magic.js'
import { optionsOf, shippedRoles } from '../../../scripts/docs/roles.js'
import { temporaryFolder } from '../../support/playbook.js'

async function doc(names: readonly string[], cwd = temporaryFolder()): Promise<string> {
  let text = ''
  expect(await runDoc(names, (part) => (text += part), cwd)).toBe(0)
  return text
}
const entriesOf = (text: string): string[] => text.match(/(?<=^ {2})[\w.]+/gm) ?? []

it('lists each shipped role, and prints all its settings', async () => {
  const index = await doc([])
  for (const role of shippedRoles()) {
    expect(index).toMatch(new RegExp(`^${role} +\\S`, 'm'))
    expect(entriesOf(await doc([role])), role).toEqual(expect.arrayContaining(Object.keys(optionsOf(role))))
  }
})

it('prints the type, default, values, place and fields of a setting', async () => {
  const flat = async (name: string) => (await doc([name])).replace(/\s+/g, ' ')
  expect(await flat('cluster_upgrade_drain')).toMatch(/\(str, default "auto"\).* Values: auto, always, never/)
  expect(await flat('server_config_yaml')).toMatch(/\(str or dict\).* Only servers read it/)
  expect(await flat('token')).toContain('Output masks its value')
  expect(entriesOf(await doc(['cluster_charts']))).toContain('cluster_charts.values_files')
})

it('prints both a setting and a role of the same name', async () => {
  expect(await doc(['api_vip'])).toMatch(/^setting of .*^role api_vip: /ms)
})

it("reads a project's roles, which win over shipped ones", async () => {
  const cwd = temporaryFolder({
    'roles/firewall/meta/argument_specs.yml':
      'argument_specs: { main: { short_description: Mine., options: { port: { type: int, required: true }, bare: } } }',
    'roles/plain/tasks/main.yml': '- ping:',
    'roles/broken/meta/argument_specs.yml': '[',
  })
  expect(await doc(['firewall'], cwd)).toContain(
    'role firewall: Mine.\n\nsettings:\n  port  (int, required)\n  bare  (str)\n',
  )
  expect(await doc(['plain'], cwd)).toContain('declares no settings')
  expect(await doc([], cwd)).toMatch(/^broken$/m)
})

it.each([
  ['settings', [...documentedVariables().keys()]],
  ['variables', Object.keys(magicVariables)],
  ['helpers', helpers.map(({ signature }) => signature.split('(')[0])],
  ['keywords', ['when', 'loop_var', 'debugger']],
])('the topic %s is complete', async (topic, names) => {
  expect(entriesOf(await doc([topic]))).toEqual(expect.arrayContaining(names))
})

it('names the aliases of a module', async () => {
  expect(await doc(['dnf'])).toMatch(/^Other names: .*yum/m)
})

it('suggests a setting for a misspelt name', async () => {
  await expect(doc(['k3s_versoin'])).rejects.toThrow("did you mean 'k3s_version'?")
})
