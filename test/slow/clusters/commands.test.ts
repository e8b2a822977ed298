import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { splitShellWords } from 'tsplay/kit'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { issue } from '../../lab/k3s/src/pki/issue.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, playWatched, readInventory, root, writeInventory } from '../../lab/roles/play.js'
import { offerNoUpdates } from '../../lab/traits/updates.js'
import { roleExamples } from '../../support/readmes.js'

const lab = openLab(ourLabDir())
const cwd = join(lab.dir, 'commands')
const servers = ['server-1', 'server-2', 'server-3']
const hosts = [...servers, 'agent-1', 'agent-2']
const onEach = (names: string[], script: string) =>
  Promise.all(names.map((host) => k3sHosts(lab).sh(host, script)))
const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
const { 'agent-1': gpu, 'agent-2': spare } = children.agent.hosts
Object.assign(vars, {
  cluster_context: 'shop',
  server_config_yaml: 'secrets-encryption: true',
  kubeconfig: join(cwd, 'kubeconfig'),
})
Object.assign(children.agent, { hosts: {}, children: { gpu: { hosts: { 'agent-1': gpu } } } })

const run = (name: string, ...args: string[]) =>
  playWatched(writeInventory(lab, 'commands/inventory', inventory), `tsplay ${name}`, args, {
    cwd,
    answer: () => (name === 'restore' ? 'shop' : 'yes'),
  })

/** The commands share one cluster, so they run in this order. */
const order =
  'apply plan status kubeconfig addons patch scale secrets-encryption token certificates backup backups snapshots restore reset'

/** The usual forms of the commands. The examples of the roles' READMEs are added to them. */
const forms = [
  'apply -e cgroup_driver_drain=true',
  'apply --discard-settings',
  'apply',
  'plan --diff',
  'plan',
  'status',
  'status -o json',
  'kubeconfig --kubeconfig ./shop.yaml --use-context',
  'kubeconfig --for-user alice --revoke',
  'addons',
  'patch --check',
  'patch',
  'scale',
  'scale --pool gpu --replicas 5',
  'secrets-encryption',
  'secrets-encryption --enable',
  'secrets-encryption --rotate',
  'token --save-token ./token',
  'certificates --min-days 30',
  'certificates --rotate',
  'certificates --ca-dir ./rotate-ca',
  'certificates --service-account-key',
  'backup --keep-backups 30',
  'backup',
  'backups -o json',
  'snapshots',
  'restore backups/shop/2026-03-01T040000Z',
  'restore --snapshot latest',
  'restore --from server-2 --lost server-1,server-3',
  'restore --snapshot latest --confirm shop',
  'restore backups/shop/2026-03-01T040000Z --confirm shop',
  'reset --confirm shop',
  'reset --confirm shop --limit agent-3',
  `reset --confirm shop -e '{"k3s_reset_also": ["cni"]}'`,
  'reset --check',
]
const examples = roleExamples.flatMap(({ text }) =>
  [...text.matchAll(/^tsplay (?!init|.*-i )(.*?) *(?:#.*)?$/gm)].map(([, words]) => words!),
)
const commands = [...new Set([...forms, ...examples])]
const rank = (command: string) =>
  order.indexOf(command.split(' ')[0]!) + (/^reset --confirm shop($| -e)/.test(command) ? 0.5 : 0)

/** Makes the situation that a command is for. */
const situations: [RegExp, () => unknown][] = [
  [/^patch/, () => onEach(hosts, offerNoUpdates)],
  [
    /--enable/,
    async () => {
      await onEach(['server-1'], 'k3s secrets-encrypt disable')
      await onEach(servers, 'systemctl restart k3s')
    },
  ],
  [/^snapshots/, () => onEach(['server-1'], 'k3s etcd-snapshot save')],
  [/^restore/, () => onEach(servers, 'systemctl stop k3s')],
  [/--limit agent-3/, () => Object.assign(children.agent.hosts, { 'agent-3': spare })],
  [
    /--ca-dir/,
    async () => {
      const read = async (file: string) =>
        (await k3sHosts(lab).sh('server-1', `cat /var/lib/rancher/k3s/server/tls/${file}`)).text
      const ca = { cert: await read('server-ca.crt'), key: await read('server-ca.key') }
      const { cert, key } = issue({ commonName: 'below the root', ca, isCa: true, days: 300 })
      mkdirSync(join(cwd, 'rotate-ca'))
      writeFileSync(join(cwd, 'rotate-ca/server-ca.crt'), cert + ca.cert)
      writeFileSync(join(cwd, 'rotate-ca/server-ca.key'), key, { mode: 0o600 })
    },
  ],
]

beforeAll(async () => {
  rmSync(cwd, { recursive: true, force: true })
  mkdirSync(cwd)
  // Roles resolve relative paths against the working directory of the process.
  process.chdir(cwd)
  await resetHosts()
})
afterAll(async () => {
  process.chdir(root)
  await resetHosts()
})

// The stand-in runs no containers and has no RBAC. The steps `verify` and `person` run these on real clusters.
const runnable = commands.filter((command) => !command.startsWith('verify'))

it.each(runnable.sort((a, b) => rank(a) - rank(b)))('%s runs, also with --check', async (command) => {
  for (const [pattern, make] of situations) if (pattern.test(command)) await make()
  const [name, ...args] = splitShellWords(
    command
      .replace('--replicas 5', '--replicas 1')
      // JSON would replace the events. The transcripts run these commands as they are.
      .replace(' -o json', '')
      .replace(/2026-03-01T040000Z/, () => readdirSync(join(cwd, 'backups/shop')).sort().at(-1)!),
  )
  for (const mode of [['--check'], []]) {
    const played = await run(name!, ...args, ...mode)
    expect(failures(played), mode.join()).toBe('')
    expect(played.stats).not.toEqual({})
  }
})

it('saves the token and the kubeconfig in the working directory', () => {
  expect(readdirSync(cwd)).toEqual(expect.arrayContaining(['token', 'shop.yaml']))
})
