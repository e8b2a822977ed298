import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import {
  type ClusterInventory,
  failures,
  type PlayResult,
  play,
  readInventory,
  writeInventory,
} from '../roles/play.js'

export const lab = openLab(ourLabDir())
export const k3s = k3sHosts(lab)
const servers = ['server-1', 'server-2', 'server-3']
export const hosts = [...servers, 'agent-1', 'agent-2']
export const serverDir = '/var/lib/rancher/k3s/server'
export const folder = join(lab.dir, 'guards')

export async function freshHosts(names = hosts): Promise<void> {
  rmSync(folder, { recursive: true, force: true })
  await Promise.all(names.map((name) => lab.fresh(name)))
}

/** Writes a file on the controller, and returns its path. */
export function localFile(name: string, content: string): string {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content, { mode: 0o600 })
  return path
}

export async function sh(host: string, script: string): Promise<string> {
  const { code, text } = await k3s.sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

export const kubectl = (words: string) => sh('server-1', `k3s kubectl ${words}`)

export interface Run {
  readonly vars?: object
  readonly args?: readonly string[]
  /** More variables for hosts. Null removes the host from the inventory. */
  readonly hostVars?: Readonly<Record<string, object | null>>
}

export function run(
  playbook: string,
  { vars = {}, args = [], hostVars = {} }: Run = {},
): Promise<PlayResult> {
  const inventory: ClusterInventory = readInventory(lab)
  for (const group of Object.values(inventory.k3s_cluster.children))
    for (const [name, own] of Object.entries(group.hosts))
      if (hostVars[name] === null) delete group.hosts[name]
      else Object.assign(own, hostVars[name])
  return play(writeInventory(lab, 'guards', inventory), playbook, '-e', JSON.stringify(vars), ...args)
}

export async function succeed(playbook: string, options?: Run): Promise<PlayResult> {
  const result = await run(playbook, options)
  expect(failures(result)).toBe('')
  return result
}

/** Expects that a task in this file has stopped the run. The failure of another task would prove nothing about the guard. */
export function expectStop(result: PlayResult, file: string): void {
  const first = result.events.find(
    (event) => event.type === 'host_finished' && event.result.status === 'failed' && !event.result.ignored,
  )
  const place = first?.type === 'host_finished' ? JSON.stringify(first.task.at) : ''
  expect([result.code, place], failures(result)).toEqual([2, expect.stringContaining(file)])
  expect(failures(result), 'an error in an expression').not.toMatch(/\/roles\/\S+\.yaml:\d/)
}

export const pidsOf = (...names: string[]): Promise<string[]> =>
  Promise.all(names.map((name) => sh(name, 'systemctl show -P MainPID k3s k3s-agent')))

export const statusOf = async (node: string) =>
  (await kubectl(`get node ${node} --no-headers`)).split(/ +/)[1]

export const awaitStatus = (node: string, status: string) =>
  expect.poll(() => statusOf(node), { timeout: 120_000 }).toBe(status)

/** Sets the faults of the stand-in while `action` runs. */
export async function withFaults(host: string, faults: object, action: () => Promise<void>): Promise<void> {
  k3s.setFaults(host, { faults })
  await action().finally(() => k3s.setFaults(host, {}))
}

export const notReady = { 'node-ready': { mode: 'fail', message: 'the runtime is down' } }

/** Returns the processes, settings, tokens and CAs of the nodes. */
const fingerprints = () =>
  Promise.all(
    hosts.map((host) =>
      sh(
        host,
        `systemctl show -P MainPID k3s k3s-agent; cat /etc/rancher/k3s/config.yaml ${serverDir}/token ${serverDir}/tls/*-ca.crt 2>&1 | sha256sum`,
      ),
    ),
  )

/** Runs a playbook, and expects that it leaves the nodes as they are. */
export async function harmlessRun(playbook: string, options: Run) {
  const before = await fingerprints()
  const result = await run(playbook, options)
  expect(await fingerprints()).toEqual(before)
  return result
}

/** Makes a fault that lasts until the end of the test. */
export async function during(host: string, fault: string, repair: string): Promise<void> {
  await sh(host, fault)
  onTestFinished(async () => void (await sh(host, repair)))
}
