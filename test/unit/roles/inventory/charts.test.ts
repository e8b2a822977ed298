import { expect, it } from 'vitest'
import { parseYaml } from '../../../../runner/syntax/yaml.js'
import { cluster, findings } from './findings.js'

const inventory = cluster(
  'cluster_charts:',
  '  - { verison: 1.0.0, name: web, owner: ann }',
  '  - name: db',
  '    version: 1.10',
  "    value: { password: \"{{ lookup('pipe', 'echo PLANT') }}\" }",
  '  - name: queue',
  '    version: 1.2',
  '    values: |',
  '      list:',
  '      \t- PLANT',
  '  - { name: cache, version: "1.10", values: "a: 1\\na: 2", values_files: [a.yaml], chart_ref: b }',
  'k3s_traefik_values: "a: [PLANT"',
)

it('reports the mistakes in charts at their lines, also beside a value that only the run knows', () => {
  const found = findings(inventory, { playbook: 'addons.yaml' })
  expect(found.toSorted((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10))).toEqual(
    [
      /^6 error: .*'verison' .*'version'/,
      /^6 error: .*'owner'/,
      /^8 warning: 1.10 is read as/,
      /^8 error: .*number 1\.1 .*"1\.10"/,
      /^9 error: .*'value' .*'values'/,
      /^14 error: .*queue are not valid YAML.*tabs/,
      /^15 error: .*'chart_ref' .*'chart'/,
      /^16 error: .*Traefik are not valid YAML/,
    ].map((pattern) => expect.stringMatching(pattern)),
  )
  expect(found.join()).not.toContain('PLANT')
})

it.each(['backup.yaml', 'upgrade.yaml'])('only warns in %s, which applies no chart', (playbook) => {
  expect(findings(inventory, { playbook }).map((line) => line.split(' ')[1])).toEqual(
    Array(8).fill('warning:'),
  )
})

it('accepts a key that the user has declared', () => {
  const lines = ['cluster_charts: [{ name: web, stage: prod }]', 'tsplay_own_names: [stage]']
  expect(findings(cluster(...lines), { playbook: 'addons.yaml' })).toEqual([])
})

it.each(['|PLANT', '"\\UPLANT123"', '!a!PLANT'])(
  'does not quote the invalid value %s of an inventory',
  (value) => {
    const messages: string[] = []
    parseYaml({ path: 'inventory.yaml', text: `password: ${value}` }, ({ message }) => messages.push(message))
    expect(messages).toEqual([expect.not.stringContaining('PLANT')])
  },
)
