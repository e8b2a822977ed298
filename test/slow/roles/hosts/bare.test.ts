import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { k3sHosts } from '../../../lab/k3s/hosts.js'
import { openLab } from '../../../lab/lab.js'
import { ourLabDir } from '../../../lab/ours.js'
import { failures, play, readInventory, writeInventory } from '../../../lab/roles/play.js'

// The optional steps on a host without curl and iptables. life/life.test.ts runs the main ones on such hosts.
const host = 'server-1'
const lab = openLab(ourLabDir())
const controller = k3sHosts(lab).address(host).replace(/\d+$/, '1')
const readFromHost = (path: string): Buffer =>
  readFileSync(join(lab.hosts.find(({ name }) => name === host)!.root, path))

async function sh(script: string): Promise<string> {
  const { code, text } = await k3sHosts(lab).sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

async function runTasks(name: string, tasks: string, vars: object): Promise<void> {
  const path = join(lab.dir, 'bare.yaml')
  const task = { include_role: { name, tasks_from: tasks } }
  writeFileSync(path, JSON.stringify([{ hosts: host, become: true, gather_facts: true, tasks: [task] }]))
  expect(failures(await play(lab.inventoryPath, path, '-e', JSON.stringify(vars)))).toBe('')
}

/** Serves files to the lab until the test ends, and returns the URL. */
async function serve(contentOf: (url: string) => Buffer | string): Promise<string> {
  const server = createServer(({ url = '' }, response) => response.end(contentOf(url)))
  await once(server.listen(0, controller), 'listening')
  onTestFinished(() => void server.close())
  return `http://${controller}:${(server.address() as AddressInfo).port}`
}

beforeEach(() => lab.fresh(host))
afterAll(() => lab.fresh(host))

it('a kubeadm cluster with downloaded binaries is predicted in check mode', async () => {
  const inventory = readInventory(lab)
  const { children, vars } = inventory.k3s_cluster
  children.server.hosts = { [host]: children.server.hosts[host]! }
  children.agent.hosts = {}
  const { airgap_dir: _, k3s_version: __, ...login } = vars
  inventory.k3s_cluster.vars = {
    ...login,
    distribution: 'kubeadm',
    kubeadm_version: 'v1.33.4',
    kubeadm_install: 'binaries',
    kubeadm_mirror: await serve(() => 'a'.repeat(64)),
    kubeadm_pod_network: 'bridge',
  }
  expect(failures(await play(writeInventory(lab, 'bare-kubeadm', inventory), 'cluster', '--check'))).toBe('')
})

it('reset removes the rules that k3s has made with its own iptables', async () => {
  await lab.install(host, 'iptables')
  const bundled = '/var/lib/rancher/k3s/data/current/bin/aux'
  await sh(`iptables -N KUBE-LEFT; iptables -N MINE
    mkdir -p /etc/rancher/k3s /var/lib/rancher/k3s/agent ${bundled}; mv /usr/sbin/iptables-save /usr/sbin/iptables-restore ${bundled}`)
  await runTasks('k3s_reset', 'main', {})
  expect(await sh('iptables -S | grep -e -N')).toBe('-N MINE')
})

it('the controller downloads etcdctl', async () => {
  const name = 'etcd-v3.5.21-linux-amd64'
  await sh(
    `cd /srv; mkdir ${name}; printf '#!/bin/sh\\necho 3.5.21\\n' >${name}/etcdctl; tar -czf etcd.tgz ${name}`,
  )
  const archive = readFromHost('srv/etcd.tgz')
  const sum = createHash('sha256').update(archive).digest('hex')
  const mirror = await serve((url) => (url.endsWith('/SHA256SUMS') ? sum : archive))
  await runTasks('kube_addons', 'etcdctl-install', {
    k3s_etcdctl_version: 'v3.5.21',
    k3s_etcdctl_mirror: mirror,
  })
  expect(await sh('/usr/local/bin/etcdctl')).toBe('3.5.21')
})

it('the signing key of the repository of a runtime is downloaded', async () => {
  const keyring = readFromHost('usr/share/keyrings/debian-archive-keyring.gpg')
  const key = `${await serve(() => keyring)}/key`
  const url = await sh(
    "sed -n 's/^deb \\(\\[.*\\] \\)\\?\\(http[^ ]*\\).*/\\2/p' /etc/apt/sources.list | head -n 1",
  )
  const repository = { name: 'runtime', url, suites: ['bookworm-updates'], components: ['main'], key }
  await runTasks('container_runtime', 'repository', {
    container_runtime_repository: repository,
  })
  expect(readFromHost('etc/apt/keyrings/runtime.gpg')).toEqual(keyring)
})
