import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { kubeInventoryPath, kubeOptionPath } from '../../../../roles/kube_common/functions/paths.js'
import { runInFolder, temporaryFolder } from '../../../support/playbook.js'

/** Runs the tasks on a local server whose inventory is in `prod/`, with a playbook in `plays/`. */
async function run(dir: string, vars: object, tasks: readonly object[]) {
  const server = { hosts: { s1: { ansible_connection: 'local' } }, vars }
  writeFileSync(`${dir}/prod/inventory.yaml`, JSON.stringify({ server }))
  writeFileSync(`${dir}/plays/site.yaml`, JSON.stringify([{ hosts: 'server', gather_facts: false, tasks }]))
  const ran = await runInFolder(dir, ['-i', `${dir}/prod/inventory.yaml`, 'plays/site.yaml'], {})
  expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0)
  return ran
}

it('finds extra_manifests where copy looks, and otherwise beside the inventory', async () => {
  const dir = temporaryFolder({
    'plays/files/both.yaml': '# playbook',
    'prod/both.yaml': 'inventory',
    'prod/m/one.yaml': '# one',
  })
  mkdirSync(`${dir}/data/server`, { recursive: true })
  await run(dir, { extra_manifests: ['both.yaml', 'm/one.yaml'] }, [
    { include_role: { name: 'k3s_server', tasks_from: 'manifests' }, vars: { k3s_data_dir: `${dir}/data` } },
  ])
  const copied = ['both', 'one'].map((name) =>
    readFileSync(`${dir}/data/server/manifests/${name}.yaml`, 'utf8'),
  )
  expect(copied).toEqual(['# playbook', '# one'])
})

it('finds airgap_dir beside the inventory', async () => {
  const dir = temporaryFolder({ 'plays/a': '', 'prod/airgap/k3s': '' })
  const { messages } = await run(dir, { airgap_dir: 'airgap' }, [
    { import_role: { name: 'k3s_service', tasks_from: 'binary' }, when: false },
    { debug: { msg: '<%= k3s_airgap_root %>' } },
  ])
  expect(messages).toEqual([`s1: ${dir}/prod/airgap`])
})

it('prefers the place of earlier releases', () => {
  const dir = temporaryFolder({ 'plays/both': '', 'prod/both': '', 'prod/one': '', 'prod/package.json': '' })
  const found = ['both', 'one', 'missing', '/srv'].map((path) =>
    kubeInventoryPath(path, `${dir}/plays`, `${dir}/prod`),
  )
  expect(found).toEqual([`${dir}/plays/both`, `${dir}/prod/one`, `${dir}/prod/missing`, '/srv'])
  expect(['package.json', 'one', 'missing'].map((path) => kubeOptionPath(path, `${dir}/prod`))).toEqual([
    resolve('package.json'),
    `${dir}/prod/one`,
    resolve('missing'),
  ])
})

it('finds cluster_manifests and k3s_etcdctl_dir beside the inventory', async () => {
  const dir = temporaryFolder({
    'plays/both.yaml': 'a',
    'prod/both.yaml': 'b',
    'prod/one.yaml': 'c',
    'prod/etcd/d': '',
  })
  const { messages } = await run(
    dir,
    { cluster_manifests: ['both.yaml', 'one.yaml'], k3s_etcdctl_dir: 'etcd' },
    [
      { import_role: { name: 'kube_addons' }, when: false },
      { debug: { msg: '<%= [...k3s_addons_texts, k3s_etcdctl_source_dir].join() %>' } },
    ],
  )
  expect(messages).toEqual([`s1: a,c,${dir}/prod/etcd`])
})
