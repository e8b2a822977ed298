import { basename } from 'node:path'
import { expect, it } from 'vitest'
import { loadPlan } from '../../../runner/playbook/load.js'
import { root } from '../../../scripts/roles/sources.js'
import { isSlow } from '../../slow.js'
import { temporaryFolder } from '../../support/playbook.js'
import { copyFromRelease, hostRoles, lastRelease, rolesOfRelease } from '../../support/releases.js'
import { filesOfRun } from '../../support/shipped-files.js'

const load = (cwd: string, inventory: string, playbook: string, variables = {}) =>
  loadPlan({
    cwd,
    inventories: [`${root}/inventories/${inventory}.yaml`],
    playbooks: [playbook],
    extraVars: new Map(Object.entries(variables)),
    files: filesOfRun(),
  })

/** Of the later releases, CI loads only these roles. */
const sample = ['firewall', 'kube_plan', 'k3s_server', 'kubeadm_node']

it.each([
  ...hostRoles.map((path) => [basename(path), '2eb7145b']),
  ...['d93b57fd', lastRelease].flatMap((commit) =>
    (isSlow ? rolesOfRelease(commit) : sample).map((role) => [role, commit]),
  ),
])('apply loads with a single copy of %s from %s', (role, commit) => {
  const cwd = copyFromRelease(commit, temporaryFolder(), [`roles/${role}`])
  for (const inventory of ['ha', 'kubeadm'])
    expect(load(cwd, inventory, 'apply.yaml').warnings, inventory).toEqual([])
})

it('refuses a copy that does not support a setting, but lets a reset run', () => {
  const cwd = copyFromRelease('2eb7145b', temporaryFolder(), ['roles/firewall'])
  const setting = { firewall_web_enforce: true }
  const message = new RegExp(`${cwd}/roles/firewall replaces .*'firewall_web_enforce'`)
  expect(() => load(cwd, 'ha', 'apply.yaml', setting)).toThrow(message)
  expect(load(cwd, 'ha', 'reset.yaml', setting).warnings).toMatchObject([
    { message: expect.stringMatching(message) },
  ])
})
