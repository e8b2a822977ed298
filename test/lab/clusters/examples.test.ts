import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { shippedRoles } from '../../../scripts/docs/roles.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, root, writeInventory } from '../roles/play.js'

const lab = openLab(ourLabDir())
const resetHosts = () => Promise.all(['server-1', 'agent-1', 'agent-2'].map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { server } = inventory.k3s_cluster.children
server.hosts = { 'server-1': server.hosts['server-1']! }

/** The examples that are plays or tasks, as playbooks. */
const examples = shippedRoles().flatMap((role) =>
  [
    ...readFileSync(join(root, 'roles', role, 'README.md'), 'utf8').matchAll(
      /^```yaml\n((?:#.*\n)*- [\s\S]*?)^```$/gm,
    ),
  ].map(([, text]) => {
    const asPlay = `- hosts: server:agent\n  become: true\n  roles: [kube_distribution]\n  tasks:\n${text!.replace(/^(?=.)/gm, '    ')}`
    return [role, /^[- ] hosts:/m.test(text!) ? text! : asPlay] as const
  }),
)

/** The examples share one cluster: these create it, and these take it down. */
const first = ['preflight', 'k3s_server', 'k3s_agent']
const last = ['kube_remove', 'k3s_reset']
const rank = (role: string) =>
  first.includes(role) ? first.indexOf(role) - first.length : last.indexOf(role) + 1

/** Keeps the files of the examples in the lab's directory. */
const options = { backup_dir: 'backups', status_file: 'status.json', kubeconfig: 'kubeconfig' }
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
