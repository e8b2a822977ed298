import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { combine } from '../../../runner/expression/helpers/data.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'
import { roleExamples } from '../../support/readmes.js'
import { findings } from '../../unit/roles/inventory/findings.js'

const lab = openLab(ourLabDir())
const resetHosts = () => Promise.all(['server-1', 'agent-1', 'agent-2'].map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { server } = inventory.k3s_cluster.children
server.hosts = { 'server-1': server.hosts['server-1']! }

/** The examples that are plays or tasks, as playbooks. */
const examples = roleExamples
  .filter(({ kind }) => kind === 'playbook')
  .map(({ role, text }) => {
    const asPlay = `- hosts: server:agent\n  become: true\n  roles: [kube_cluster]\n  tasks:\n${text.replace(/^(?=.)/gm, '    ')}`
    return [role, /^[- ] hosts:/m.test(text) ? text : asPlay] as const
  })

/** The examples share one cluster: these create it, and these take it down. */
const first = ['preflight', 'k3s_server', 'k3s_agent']
const last = ['kube_remove', 'k3s_reset']
const rank = (role: string) =>
  first.includes(role) ? first.indexOf(role) - first.length : last.indexOf(role) + 1

/** Keeps the files of the examples in the lab's directory. */
const options = {
  backup_dir: 'backups',
  bundle: 'bundle.tar.gz',
  status_file: 'status.json',
  kubeconfig: 'kubeconfig',
}
const args = [
  ...Object.entries(options).map(([name, path]) => `${name}=${join(lab.dir, `example-${path}`)}`),
  'sqlite=stop',
]

beforeAll(resetHosts)
afterAll(resetHosts)

// The lab cannot delegate cgroups to a user, so k3s_rootless refuses its hosts. roles/rootless.test.ts runs its parts.
it.each(examples.filter(([role]) => role !== 'k3s_rootless').sort(([a], [b]) => rank(a) - rank(b)))(
  'the example of %s runs, also with --check',
  async (_, text) => {
    const playbook = join(lab.dir, 'example.yaml')
    writeFileSync(playbook, text)
    for (const mode of [['--check'], []]) {
      const played = await play(
        writeInventory(lab, 'examples', inventory),
        playbook,
        ...mode,
        '-e',
        args.join(' '),
      )
      expect(failures(played), mode.join()).toBe('')
      expect(played.stats).not.toEqual({})
    }
  },
)

/** Completes a part of an inventory: variables, a group of nodes, or the group of the cluster. */
function completed(role: string, text: string): string {
  const given = parse(text)
  const part =
    given.k3s_cluster ??
    (given.vars ? given : given.server || given.agent ? { children: given } : { vars: given })
  const vars = role.startsWith('kubeadm_') ? { distribution: 'kubeadm', kubeadm_version: 'v1.37.2' } : {}
  const server = given.server?.hosts ? {} : { hosts: { '10.0.0.11': null } }
  return stringify({ k3s_cluster: combine({ children: { server }, vars }, part) })
}

const files = {
  'scheduler.yaml': '{}',
  'files/registry-ca.pem': '',
  'manifests/issuer.yaml': '',
  'pki/a': '',
}

/** An example of several lines `vars:` lists alternatives. */
const inventories = roleExamples
  .filter(({ kind }) => kind === 'inventory')
  .flatMap(({ role, text }) => text.split(/^(?=vars: \{)/m).map((each) => [role, each] as const))

it.each(inventories)('the inventory in the README of %s passes the checks', (role, text) => {
  expect(findings(completed(role, text), { files })).toEqual([])
})
