import { readdirSync } from 'node:fs'
import { relative, resolve } from 'node:path'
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
    expect(read.filter((path) => /parts\/.*\/backup/.test(path))).toEqual([
      'playbooks/parts/kubeadm/backup.yaml',
    ])
  })

  it('loads both distributions for a user playbook, because it may change the inventory', () => {
    const site = `- import_playbook: ${root}/playbooks/backup.yaml\n`
    const read = filesRead('site.yaml', { 'inventory.yaml': inventoryWith(''), 'site.yaml': site })
    expect(read.filter((path) => /parts\/.*\/backup/.test(path))).toHaveLength(2)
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
