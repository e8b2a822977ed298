import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { loadPlan } from '../../../runner/playbook/load.js'
import { shippedRoles } from '../../../scripts/docs/roles.js'
import { filesOfRun } from '../../support/shipped-files.js'

const root = resolve(import.meta.dirname, '../../..')
const names = (folder: string) => readdirSync(resolve(root, folder)).filter((name) => !name.startsWith('.'))

/** A sample command-line value for each non-string type. */
const sampleValues: Readonly<Record<string, string>> = { bool: 'yes', int: '5', float: '5.5' }

/** Returns all non-string role variables, each with a string value as passed by `-e name=value`. */
function typedVarSamples(): Map<string, string> {
  const given = new Map<string, string>()
  for (const role of shippedRoles()) {
    const spec = readFileSync(resolve(root, 'roles', role, 'meta/argument_specs.yaml'), 'utf8')
    for (const [, name, type] of spec.matchAll(/^ {6}(\w+): \{ type: (bool|int|float)\b(?!.*choices)/gm))
      given.set(name!, sampleValues[type!]!)
  }
  return given
}

it('accepts a command-line string for every boolean and numeric role variable', () => {
  // The retention of backups needs their interval, and must agree with that of the inventory.
  const extraVars = typedVarSamples()
    .set('cluster_backup_interval', '6h')
    .set('cluster_backup_retention', '10')
  expect([...extraVars.keys()]).toEqual(expect.arrayContaining(['cluster_scale_replicas', 'drain', 'keep']))
  const files = filesOfRun()
  const load = (playbooks: readonly string[], inventory = 'ha') =>
    loadPlan({
      inventories: [resolve(root, `inventories/${inventory}.yaml`)],
      playbooks: playbooks.map((name) => resolve(root, 'playbooks', name)),
      // The settings of the other distribution would be refused.
      extraVars: new Map(
        [...extraVars].filter(([name]) => name.startsWith('kubeadm_') === (inventory === 'kubeadm')),
      ),
      files,
      cwd: root,
    })
  expect(() => load(names('playbooks').filter((name) => name.endsWith('.yaml')))).not.toThrow()
  expect(() => load(['cluster.yaml'], 'kubeadm')).not.toThrow()
  extraVars.set('drain', 'perhaps')
  expect(() => load(['reboot.yaml'])).toThrow("variable 'drain' must be of type bool, not string")
})
