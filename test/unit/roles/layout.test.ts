import { readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadPlan } from '../../../runner/playbook/load.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { play, runInFolder, temporaryFolder } from '../../support/playbook.js'

const root = resolve(import.meta.dirname, '../../..')
const inventoryWith = (vars: string) =>
  `all:\n  vars: { ansible_connection: local, ${vars} }\nserver: { hosts: { a: {} } }\n`

/** Returns the files of the package that loading a playbook reads. */
function filesRead(playbook: string, files: Record<string, string>) {
  const cwd = temporaryFolder(files)
  const disk = diskFiles()
  const paths = new Set<string>()
  const read = (path: string) => {
    paths.add(relative(root, path))
    return disk.read(path)
  }
  const inventories = [resolve(cwd, 'inventory.yaml')]
  loadPlan({ inventories, playbooks: [playbook], extraVars: new Map(), files: { ...disk, read }, cwd })
  return [...paths].filter((path) => /^(roles|playbooks)\/.*\.yaml$/.test(path))
}

describe('a run loads only the files of its distribution', () => {
  it.each(['cluster.yaml', 'upgrade.yaml', 'scale.yaml', 'restore.yaml', 'reset.yaml'])('%s', (playbook) => {
    const k3sFiles = filesRead(playbook, { 'inventory.yaml': inventoryWith('') })
    const kubeadmFiles = filesRead(playbook, { 'inventory.yaml': inventoryWith('distribution: kubeadm') })
    expect(k3sFiles.filter((path) => /kubeadm(?!_kubespray)/.test(path))).toEqual([])
    expect(kubeadmFiles.filter((path) => /k3s/.test(path))).toEqual([])
    expect(k3sFiles.join()).toContain('parts/k3s/')
    expect(kubeadmFiles.join()).toContain('parts/kubeadm/')
  })

  it('loads kubeadm for a kubespray inventory', () => {
    const read = filesRead('backup.yaml', { 'inventory.yaml': 'kube_control_plane: { hosts: { a: {} } }\n' })
    expect(read.filter((path) => /parts\/.*backup/.test(path))).toEqual([
      'playbooks/parts/kubeadm/backup.yaml',
    ])
  })

  it('loads both distributions for a user playbook, because it may change the inventory', () => {
    const site = `- import_playbook: ${root}/playbooks/backup.yaml\n`
    const read = filesRead('site.yaml', { 'inventory.yaml': inventoryWith(''), 'site.yaml': site })
    expect(read.filter((path) => /parts\/.*backup/.test(path))).toHaveLength(2)
  })
})

it('refuses to run any playbook in parts/ directly', () => {
  const parts = readdirSync(`${root}/playbooks/parts`, { recursive: true, encoding: 'utf8' })
  const files = parts.filter((name) => name.endsWith('.yaml'))
  expect(files.length).toBeGreaterThan(30)
  for (const name of files)
    expect(() => filesRead(`parts/${name}`, { 'inventory.yaml': inventoryWith('') }), name).toThrow(
      /cannot run alone/,
    )
})

it('sets playbook_dir in a playbook part to the directory of the importing playbook', async () => {
  const part =
    '- part: Shows it.\n- { hosts: h1, gather_facts: false, tasks: [debug: { msg: <%= playbook_dir %> }] }\n'
  const dir = temporaryFolder({ 'parts/a.yaml': part })
  expect((await play('- import_playbook: parts/a.yaml\n', { dir })).messages).toEqual([`h1: ${dir}`])
})

it('imports each moved playbook by its former path', () => {
  const moved = JSON.parse(readFileSync(`${root}/roles/tsplay_aliases/playbooks.json`, 'utf8'))
  const site = Object.keys(moved).map((name) => `- import_playbook: ${root}/playbooks/${name}\n`)
  // The entry points define these variables for their parts.
  const inventory = inventoryWith(
    'kubeadm_mode: cluster, k3s_encryption_pass: 1, k3s_person: {}, k3s_person_file: a, k3s_person_options: {}',
  )
  const read = filesRead('site.yaml', { 'inventory.yaml': inventory, 'site.yaml': site.join('') })
  expect(read).toEqual(
    expect.arrayContaining(Object.values(moved).map((name) => join('playbooks', String(name)))),
  )
})

describe('a renamed setting', () => {
  const show = `- hosts: server
  gather_facts: false
  roles: [kube_distribution]
  tasks:
    - debug: { msg: "<%= [cluster_agents_at_once, k3s_agents_at_once, hostvars.a.cluster_agents_at_once].join(' ') %>" }
`
  const run = (vars: string, args: string[] = [], playbookText = show) =>
    play(playbookText, { files: { 'inventory.yaml': inventoryWith(vars) }, args })

  it.each([
    ['', '25%'],
    ['k3s_agents_at_once: 3', '3'],
    ['cluster_agents_at_once: 4, distribution: kubeadm', '4'],
    ['k3s_agents_at_once: 5, distribution: kubeadm', '5'],
    ['cluster_agents_at_once: 6, k3s_agents_at_once: 6', '6'],
  ])('has one value under both names: %s', async (vars, value) => {
    const { messages, stderr } = await run(vars)
    expect(messages, stderr).toEqual([`a: ${value} ${value} ${value}`])
  })

  it.each([
    ['kube_node_labels', 'cluster_node_labels'],
    ['k3s_node_lables', 'k3s_node_labels'],
  ])('is suggested for the unused variable %s', async (name, suggestion) => {
    expect((await run(`${name}: {}`)).stderr).toContain(`did you mean '${suggestion}'?`)
  })

  it('prefers the old name in set_fact to the new name in the inventory', async () => {
    const withSetFact = show.replace('  tasks:\n', '  tasks:\n    - set_fact: { k3s_agents_at_once: 7 }\n')
    expect((await run('cluster_agents_at_once: 4', [], withSetFact)).messages).toEqual(['a: 7 7 7'])
  })

  it.each([
    ['cluster_agents_at_once: 4, k3s_agents_at_once: 5', []],
    ['cluster_agents_at_once: 4', ['-e', 'k3s_agents_at_once=5']],
  ])('is rejected if the two names have different values: %s %j', async (vars, args) => {
    const { exitCode, stderr } = await run(vars, args)
    expect(stderr).toContain(
      "'cluster_agents_at_once' and its former name 'k3s_agents_at_once' have different values",
    )
    expect(exitCode).toBe(1)
  })
})

it.each(['ha', 'kubeadm'])(
  'lists the tasks of cluster.yaml for %s.yaml in at most 500 lines',
  async (name) => {
    const args = ['-i', `${root}/inventories/${name}.yaml`, 'cluster.yaml', '--list-tasks']
    const { stdout, stderr, exitCode } = await runInFolder(temporaryFolder(), args, {})
    expect(exitCode, stderr).toBe(0)
    expect(stdout).toContain('Plan the changes')
    expect(stdout.split('\n').length).toBeLessThanOrEqual(500)
  },
)
