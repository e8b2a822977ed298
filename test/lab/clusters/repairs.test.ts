import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { oneLine } from '../../real/driver/program.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const lab = openLab(ourLabDir())
const cluster = new LossyCluster(lab, { root, program })
const [servers, agents] = [
  ['server-1', 'server-2', 'server-3'],
  ['agent-1', 'agent-2'],
]
const run = async (command: string, code = 0) =>
  oneLine((await cluster.tsplay(command.split(' '), { exitCodes: [code] })).output)
const nodes = () => cluster.kubectl('get nodes -o name')

afterAll(() => cluster.reinstall([...servers, ...agents]))

it('plans a cluster whose version only the files of airgap_dir tell', async () => {
  await cluster.reinstall(['server-1'])
  cluster.configure(['server-1'], [])
  const airgap_dir = join(lab.dir, 'k3s', lab.releases[0]!)
  cluster.set({ airgap_dir, k3s_version: undefined, k3s_disable: undefined, kubeadm_timeout: undefined })
  expect(await run('plan')).toContain('create the cluster on server-1')
})

it("a plan says that it only updates tsplay's own scripts", async () => {
  await cluster.create(['server-1'], agents)
  await cluster.sh('agent-1', 'echo >>/etc/rancher/k3s/.tsplay-scripts/reset.sh')
  expect(await run('apply --yes')).toMatch(
    /PLAN agent-1 ~ update tsplay's own scripts in \S+ 1 node to change/,
  )
})

it('the next run finishes a removal that was killed after its Node was deleted', async () => {
  const hook = join(cluster.dir, 'hook.yaml')
  writeFileSync(hook, '- copy: { content: left, dest: /etc/left }\n- pause: { seconds: 60 }\n')
  cluster.unlist(['agent-2'])
  await cluster.kill(
    'apply',
    'agent-2',
    '/etc/left',
    /left/,
    '--yes',
    '--prune',
    `cluster_after_node=${hook}`,
  )
  expect(await nodes()).not.toContain('agent-2')
  expect(await run('status --strict', 2)).toContain('the removal of agent-2 is unfinished')
  expect(await run('apply --prune --yes')).toContain('uninstall k3s on agent-2')
  expect(await cluster.sh('agent-2', 'ls /usr/local/bin; ls /etc/rancher/k3s 2>/dev/null; :')).toBe('')
  expect(await run('status --strict')).toContain('no problems')
  expect(await run('apply --prune')).toContain('No changes')
})

it('a node joins although the URL of a manifest is dead, and the run then fails', async () => {
  const web = createServer((_, response) => response.writeHead(404).end())
  onTestFinished(() => void web.close())
  await once(web.listen(0, '127.0.0.1'), 'listening')
  cluster.set({ cluster_manifests: [`http://127.0.0.1:${(web.address() as AddressInfo).port}/a.yaml`] })
  cluster.setAgents(agents)
  expect(await run('apply --yes', 2)).toContain('a.yaml cannot be downloaded')
  expect(await nodes()).toContain('agent-2')
  expect(await run('plan', 2)).toContain('404')
  cluster.set({ cluster_manifests: undefined })
})

it('the move to etcd saves SQLite first', async () => {
  await cluster.reinstall(servers.slice(1))
  cluster.setGroups(servers, agents)
  expect(await run('apply --yes')).toContain('k3s stops while its database is copied')
  expect(
    await cluster.sh('server-1', `ls /var/lib/rancher/k3s/server/tsplay/db-${lab.releases[0]}`),
  ).toContain('state.db')
})

it('status does not take a failed survey for an empty cluster', async () => {
  const k3s = '/usr/local/bin/k3s'
  const failing = `#!/bin/sh\ncase $* in */db/info*) exit 1 ;; esac\nexec /var/tmp/k3s "$@"`
  await cluster.onAll(
    `mv ${k3s} /var/tmp/k3s; cat >${k3s} <<'END'\n${failing}\nEND\nchmod 755 ${k3s}`,
    servers,
  )
  const text = await run('status --strict', 2)
  await cluster.onAll(`mv /var/tmp/k3s ${k3s}`, servers)
  expect(text).toContain('the members of the cluster could not be read')
  expect(text).not.toContain('no node has been set up')
})

it('the removal of the first server does not name an api_endpoint that the inventory lacks', async () => {
  expect(cluster.vars).not.toHaveProperty('api_endpoint')
  const text = await run('remove-node server-1 --yes')
  expect(text).toContain('remove server-1 from the inventory')
  expect(text).not.toContain('api_endpoint')
})

it('snapshots lists those of the other servers while the first is dead, also without a quorum', async () => {
  cluster.unlist(['server-1'])
  await cluster.sh('server-3', 'k3s etcd-snapshot save --name kept')
  await cluster.cut(['server-2'])
  const text = await run('snapshots -e ansible_timeout=8')
  expect(text).toMatch(/server-3 .*kept-server-3/)
  expect(text).toContain('server-2 does not answer')
})
