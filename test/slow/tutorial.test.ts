import { execFileSync } from 'node:child_process'
import {
  copyFileSync,
  cpSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { newVersion, oldVersion } from '../lab/k3s/hosts.js'
import { openLab } from '../lab/lab.js'
import { blocksOf, manualHosts, pageOf, tutorialBlocks } from '../lab/operator/manual.js'
import { requireSudoPassword, sudoPassword, type } from '../lab/operator/workstation.js'
import { ourLabDir } from '../lab/ours.js'

const root = resolve(import.meta.dirname, '../..')
const lab = openLab(ourLabDir())
const home = mkdtempSync(join(tmpdir(), 'tsplay-tutorial-'))
const checkout = join(home, 'tsplay')
/** The target of `npm install -g`. */
const prefix = join(home, 'global')
const resetHosts = () => Promise.all(Object.values(manualHosts).map((name) => lab.fresh(name)))
const addressOf = (name: string): string => lab.hosts.find((host) => host.name === name)!.address

const [install = '', ...quickStart] = blocksOf(lab, 'README.md', { 'v1.37.4+k3s1': oldVersion })
const [tutorialInstall = '', ...tutorial] = tutorialBlocks(lab, oldVersion, newVersion)

/** Runs the blocks in one terminal and returns the screen. Fails if any command fails. */
async function runBlocks(folder: string, blocks: readonly string[]): Promise<string> {
  mkdirSync(join(folder, 'group_vars'), { recursive: true })
  // Lab hosts have no internet access, so use local releases. Kubelet v1.35 needs a flag to start on cgroup v1.
  const kubelet = "'kubelet-arg: [fail-cgroupv1=false]'"
  writeFileSync(
    join(folder, 'group_vars/all.yaml'),
    `airgap_dir: ${lab.dir}/k3s\nserver_config_yaml: ${kubelet}\nagent_config_yaml: ${kubelet}\n`,
  )
  const env = {
    ...process.env,
    HOME: home,
    SHELL: '/bin/bash',
    KUBECONFIG: undefined,
    PATH: `${prefix}/bin:${process.env.PATH}`,
    npm_config_prefix: prefix,
    npm_config_userconfig: join(homedir(), '.npmrc'),
    npm_config_cache: join(homedir(), '.npm'),
    TSPLAY_JOURNAL: 'none',
  }
  // `set -e` ignores a failure inside `A && B`.
  const { code, screen } = await type(blocks.join('\n').replaceAll(' && ', '\n'), { home, cwd: folder, env })
  expect(code, screen.slice(-8000)).toBe(0)
  return screen
}

/** Returns the lines of `kubectl get nodes` for Ready nodes. */
const readyNodes = (output: string) => output.match(/^(server|agent)-\d +Ready +\S+ +\S+ +v1\.34\.2\+k3s1$/gm)

beforeAll(async () => {
  await resetHosts()
  mkdirSync(join(home, '.ssh'), { mode: 0o700 })
  copyFileSync(join(lab.dir, 'id_ed25519'), join(home, '.ssh/id_ed25519'))
  // Use a copy, because the commands replace node_modules/ and dist/, which other tests are using.
  const files = execFileSync('git', ['ls-files', '-z', '-co', '--exclude-standard'], {
    cwd: root,
    encoding: 'utf8',
  })
  for (const file of files.split('\0'))
    if (lstatSync(join(root, file), { throwIfNoEntry: false })?.isFile())
      cpSync(join(root, file), join(checkout, file))
  // The simulated k3s works only with its built-in kubectl.
  copyFileSync(join(lab.dir, 'k3s', lab.releases[0]!, 'k3s'), join(home, 'k3s'))
  mkdirSync(join(prefix, 'bin'), { recursive: true })
  writeFileSync(
    join(prefix, 'bin/kubectl'),
    '#!/bin/sh\nKUBECONFIG=~/.kube/config exec node ~/k3s kubectl "$@"\n',
    { mode: 0o755 },
  )
})
afterAll(async () => {
  rmSync(home, { recursive: true, force: true })
  await resetHosts()
})

it('the README commands work, from a checkout to kubectl get nodes', async () => {
  await runBlocks(checkout, [install])
  expect(readyNodes(await runBlocks(join(home, 'readme'), quickStart))).toHaveLength(3)
}, 900_000)

it("the README's inline commands work on the same cluster", async () => {
  const commands = [...pageOf(lab, 'README.md').matchAll(/`(tsplay [^\s`]+ [^`]+)`/g)].map(
    ([, command = '']) => command,
  )
  const folder = join(home, 'inline')
  mkdirSync(folder)
  writeFileSync(join(folder, 'inventory'), `${addressOf('agent-1')} ansible_user=debian\n`)
  writeFileSync(
    join(folder, 'site.yml'),
    '- hosts: all\n  tasks:\n    - debug: msg="on {{ ansible_hostname }}"\n',
  )
  const output = await runBlocks(folder, commands)
  expect(readFileSync(join(folder, 'inventory.yaml'), 'utf8')).toContain(addressOf('agent-2'))
  expect(output).toContain('on agent-1')
  expect(output).toContain('No blocker')
})

it('the tutorial creates and upgrades a cluster, adds an application, scales down, and resets', async () => {
  await resetHosts()
  for (const path of [join(prefix, 'bin/tsplay'), join(home, '.kube'), join(home, '.ssh/known_hosts')])
    rmSync(path, { recursive: true, force: true })
  await runBlocks(checkout, [tutorialInstall])
  await requireSudoPassword(lab, Object.values(manualHosts))
  // The stand-in for k3s runs no containers, so nothing would answer curl.
  const blocks = tutorial.filter((block) => !block.startsWith('curl '))
  const scaling = blocks.findIndex((block) => block.includes('cluster_pool_sizes'))
  const folder = join(home, 'first')
  const get = async (kinds: string) =>
    (await lab.exec('server-1', `echo ${sudoPassword} | sudo -S k3s kubectl get ${kinds}`)).stdout
  const upgradedNodes = async () => (await get('nodes --no-headers')).match(/ Ready .*v1\.35\.0\+k3s1/g)

  expect(readyNodes(await runBlocks(folder, blocks.slice(0, scaling)))).toHaveLength(3)
  expect(await upgradedNodes()).toHaveLength(3)
  for (const kind of ['deployment', 'service', 'ingress'])
    expect(await get(`${kind} hello -o name`), kind).toContain('/hello')

  await runBlocks(folder, blocks.slice(scaling, -1))
  expect(await upgradedNodes()).toHaveLength(2)
  expect((await lab.exec('agent-2', 'command -v k3s')).stdout).toBe('')

  await runBlocks(folder, blocks.slice(-1))
  expect((await lab.exec('server-1', 'command -v k3s')).stdout).toBe('')
}, 900_000)

it('the commands of docs/adopt.md create a cluster from a k3s-ansible inventory', async () => {
  await requireSudoPassword(lab, Object.values(manualHosts), false)
  const folder = join(home, 'second')
  // The repository has its own role with the name of a shipped one.
  mkdirSync(join(folder, 'roles/k3s_server/tasks'), { recursive: true })
  writeFileSync(
    join(folder, 'roles/k3s_server/tasks/main.yml'),
    '- fail: msg="ran on {{ inventory_hostname }}"\n',
  )
  const group = (name: string, ...members: string[]): string =>
    `    ${name}:\n      hosts:\n${members.map((member) => `        ${addressOf(member)}:\n`).join('')}`
  writeFileSync(
    join(folder, 'inventory.yml'),
    `---\nk3s_cluster:\n  children:\n${group('server', 'server-1')}${group('agent', 'agent-1')}
  vars:
    ansible_port: 22
    ansible_user: debian
    k3s_version: v1.34.2+k3s1
    token: "changeme!"
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
`,
  )
  await runBlocks(folder, blocksOf(lab, 'docs/adopt.md'))
  const nodes = (await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')).stdout
  expect(nodes.match(/ Ready /g), nodes).toHaveLength(2)
}, 900_000)
