import { afterAll, beforeAll, expect, it } from 'vitest'
import { playbookCommand, playbookCommands } from '../../../runner/cli/playbook-commands.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, playWatched, readInventory, writeInventory } from '../../lab/roles/play.js'
import { offerNoUpdates } from '../../lab/traits/updates.js'

const lab = openLab(ourLabDir())
const sh = async (script: string) => (await k3sHosts(lab).sh('server-1', script)).text
const resetHosts = () => Promise.all(['server-1', 'agent-1', 'agent-2'].map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
Object.assign(children.agent, { hosts: {}, children: { gpu: { hosts: children.agent.hosts } } })
Object.assign(vars, { server_config_yaml: 'secrets-encryption: true', cluster_pool_sizes: { gpu: 0 } })

beforeAll(resetHosts)
afterAll(resetHosts)

const set = (values: object) => () => Object.assign(vars, values)
const nodes = 'k3s kubectl get nodes -o name'
const namespaces = 'k3s kubectl get namespaces -o name'
const service = 'systemctl is-active k3s'
const boot = 'systemctl show -p InvocationID systemd-journald'
const digest = (file: string) => `sha256sum /var/lib/rancher/k3s/server/${file}`
const release = lab.releases[1]!

/** In their order, the commands, a script whose output each must change, and what happens before it. */
const cases: [line: string, effect: string, prepare?: () => unknown][] = [
  ['cluster', nodes],
  ['addons', namespaces, set({ cluster_namespaces: { shop: {} } })],
  ['apply', namespaces, set({ cluster_namespaces: { shop: {}, bank: {} } })],
  ['stop', service],
  ['start', service],
  ['token', digest('token')],
  ['certificates -e rotate=true', digest('tls/client-admin.crt')],
  ['certificates -e service_account_key=true', digest('tls/service.key')],
  ['secrets-encryption -e rotate=true', digest('cred/encryption-config.json')],
  ['reboot', boot],
  ['patch', boot, () => sh(`${offerNoUpdates}\ntouch /run/reboot-required`)],
  ['upgrade', 'k3s --version', set({ k3s_version: release, airgap_dir: `${lab.dir}/k3s/${release}` })],
  ['scale', nodes, set({ cluster_pool_sizes: { gpu: 1 } })],
  ['replace -e pool=gpu -e old=agent-1', nodes],
  ['remove-node -e node=agent-2', nodes],
]

it('has a case for each command that asks', () => {
  const asking = playbookCommands().flatMap(([name]) =>
    playbookCommand(name)!.header.plan === 'ask' ? name : [],
  )
  expect(new Set(cases.map(([line]) => line.split(' ')[0]))).toEqual(new Set(asking))
})

it.for(cases)('tsplay %s asks once, and acts after the yes', async ([line, effect, prepare]) => {
  await prepare?.()
  const [name, ...args] = line.split(' ')
  const before = await sh(effect)
  const atQuestions: string[] = []
  const played = await playWatched(writeInventory(lab, 'questions', inventory), `tsplay ${name}`, args, {
    async answer() {
      atQuestions.push(await sh(effect))
      return 'yes'
    },
  })
  expect([failures(played), atQuestions]).toEqual(['', [before]])
  expect(await sh(effect)).not.toBe(before)
})
