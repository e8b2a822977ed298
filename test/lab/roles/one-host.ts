import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changes, failures, type PlayResult, play } from './play.js'

export const host = 'server-3'
export const lab = openLab(ourLabDir())
export const version = 'v1.34.2+k3s1'

export async function sh(script: string): Promise<string> {
  const { code, text } = await k3sHosts(lab).sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

export function tryPlay(content: object, vars: object): Promise<PlayResult> {
  const path = join(lab.dir, 'layout.yaml')
  writeFileSync(path, JSON.stringify([{ hosts: host, become: true, gather_facts: true, ...content }]))
  return play(lab.inventoryPath, path, '-e', JSON.stringify({ k3s_version: version, ...vars }))
}

/** @param role `ROLE` or `ROLE/TASKS` */
export function tryRole(role: string, vars: object): Promise<PlayResult> {
  const [name, tasks_from] = role.split('/')
  return tryPlay(tasks_from ? { tasks: [{ import_role: { name, tasks_from } }] } : { roles: [name] }, vars)
}

/** Runs a role, expects success and returns the number of changes. */
export async function runRole(role: string, vars: object = {}): Promise<number | undefined> {
  const run = await tryRole(role, vars)
  expect(failures(run)).toBe('')
  return changes(run)[host]
}
