import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { fingerprintOf } from '../../../runner/engine/resume/fingerprint.js'
import { changesInventory } from '../../../runner/engine/run.js'
import { type Diagnostic, InputError } from '../../../runner/errors.js'
import { shippedDigest } from '../../../runner/library/digest.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { allNodes, type Include, type PlanNode, type Play } from '../../../runner/playbook/plays.js'
import { summarized } from '../../../runner/playbook/read/deferred/shipped-includes.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { readVersion } from '../../../runner/version.js'
import { summarizeIncludes } from '../../../scripts/bundle/built-includes.js'
import { isSlow } from '../../slow.js'
import { deferIncludes, loadIncludesEagerly } from '../../support/deferred-includes.js'
import { temporaryFolder } from '../../support/playbook.js'
import { filesOfRun } from '../../support/shipped-files.js'

const root = resolve(import.meta.dirname, '../../..')
/** apply.yaml imports the plays of most others. */
const playbooks = isSlow
  ? readdirSync(`${root}/playbooks`).filter((name) => name.endsWith('.yaml'))
  : ['apply.yaml', 'restore.yaml', 'status.yaml']

const summaries = () =>
  process.env.TSPLAY_BUILT === '1'
    ? JSON.parse(readFileSync(`${root}/dist/runner/summaries.json`, 'utf8'))
    : summarizeIncludes(root)

beforeAll(() => deferIncludes(summaries()), 300_000)
afterAll(loadIncludesEagerly)

const load = (
  playbook: string,
  allowDeferral: boolean,
  { inventory = `${root}/inventories/ha.yaml`, cwd = root } = {},
) =>
  loadPlan({
    inventories: [inventory],
    playbooks: [playbook],
    extraVars: new Map(),
    // Shared files keep their parsed tasks, which would ignore the modules of a project.
    files: existsSync(`${cwd}/roles`) && cwd !== root ? diskFiles() : filesOfRun(),
    cwd,
    allowDeferral,
  })

/** Returns comparable fingerprints of the nodes, including inherited settings. Loads any deferred includes. */
function describeNodes(nodes: readonly PlanNode[], play: Play): unknown[] {
  return nodes.flatMap((node) => {
    if (node.kind === 'task') return [fingerprintOf(node, play)]
    if (node.kind === 'meta') return [node.action]
    if (node.kind === 'block')
      return [node.block, node.rescue, node.always].map((part) => describeNodes(part, play))
    const { children, exposes, secrets } = node.load?.summary ? node.load.read({}) : node
    return [fingerprintOf(node.task, play), exposes.length, secrets, describeNodes(children, play)]
  })
}

function deferredIncludes(nodes: readonly PlanNode[]): Include[] {
  return nodes.flatMap((node) => {
    if (node.kind === 'block') return deferredIncludes([...node.block, ...node.rescue, ...node.always])
    return node.kind === 'include'
      ? [...(node.load?.summary ? [node] : []), ...deferredIncludes(node.children)]
      : []
  })
}

const copyOf = (role: string) => ({ [`roles/${role}/meta/main.yaml`]: `tsplay_version: ${readVersion()}\n` })

describe('deferred includes', () => {
  it.each([...playbooks.map((playbook) => [playbook, 'ha.yaml']), ['cluster.yaml', 'kubeadm.yaml']])(
    'yield the same plan for %s with %s as eager loading',
    (playbook, name) => {
      const inventory = `${root}/inventories/${name}`
      const eagerPlays = load(playbook, false, { inventory }).plan.plays
      const plays = load(playbook, true, { inventory }).plan.plays
      const layersOf = ({ layers }: Play) =>
        layers.map(({ name, vars, types }) => [name, [...vars.keys()], types])
      for (const [at, play] of plays.entries()) {
        expect(layersOf(play)).toEqual(layersOf(eagerPlays[at]!))
        expect(describeNodes(play.nodes, play)).toEqual(describeNodes(eagerPlays[at]!.nodes, eagerPlays[at]!))
        expect(play.nodes.map(changesInventory)).toEqual(eagerPlays[at]!.nodes.map(changesInventory))
        expect([...play.secrets]).toEqual(expect.arrayContaining([...eagerPlays[at]!.secrets]))
      }
    },
  )

  it.each(['ha.yaml', 'kubeadm.yaml'])('leave at most 440 tasks of cluster.yaml to load with %s', (name) => {
    const { plays } = load('cluster.yaml', true, { inventory: `${root}/inventories/${name}` }).plan
    expect(allNodes(plays.flatMap(({ nodes }) => nodes)).length).toBeLessThanOrEqual(440)
  })

  it.each(['ha.yaml', 'kubeadm.yaml'])('load no file of a feature that %s does not use', (name) => {
    const [disk, paths] = [diskFiles(), new Set<string>()]
    const files = { ...disk, read: (path: string) => paths.add(path) && disk.read(path) }
    const given = {
      inventories: [`${root}/inventories/${name}`],
      playbooks: ['cluster.yaml'],
      extraVars: new Map(),
    }
    loadPlan({ ...given, files, cwd: root, allowDeferral: true })
    const roles = [...paths].map((path) => /\/roles\/(\w+)\/(tasks|vars|defaults)/.exec(path)?.[1])
    expect(roles).toContain('kube_cluster')
    expect(
      [...paths].filter((path) => /\/(kubeadm_etcd\/(tasks|vars|defaults)|tasks\/(dns|sign)\b)/.test(path)),
    ).toEqual([])
  })

  it('are loaded eagerly if a role was edited after the build', () => {
    const [before, after] = ['a', 'b'].map((text) =>
      shippedDigest(temporaryFolder({ 'roles/x/tasks/main.yaml': text })),
    )
    expect(after).not.toBe(before)
    const { digest } = summarized
    summarized.digest = before!
    const { plays } = load('cluster.yaml', true).plan
    summarized.digest = digest
    expect(deferredIncludes(plays.flatMap(({ nodes }) => nodes))).toEqual([])
  })

  it.each([
    ['k3s_rootless', false],
    ['my_application', true],
  ])('with a project role named %s, are deferred: %s', (role, isDeferred) => {
    const cwd = temporaryFolder({ ...copyOf(role), [`roles/${role}/tasks/main.yaml`]: '[]\n' })
    const { plays } = load('status.yaml', true, { cwd }).plan
    expect(deferredIncludes(plays.flatMap(({ nodes }) => nodes)).length > 0).toBe(isDeferred)
  })

  it('are loaded eagerly in user playbooks', () => {
    const cwd = temporaryFolder({ 'mine.yaml': '- import_playbook: cluster.yaml\n', 'cluster.yaml': '[]' })
    expect(load(`${cwd}/mine.yaml`, true, { cwd }).plan.plays).toEqual([])
    const projectDir = temporaryFolder({ 'mine.yaml': '- hosts: all\n  roles: [container_runtime]\n' })
    const { plays } = load(`${projectDir}/mine.yaml`, true, { cwd: projectDir }).plan
    expect(deferredIncludes(plays.flatMap(({ nodes }) => nodes))).toEqual([])
  })

  const hosts = 'server: { hosts: { s1: { ansible_host: 192.0.2.1 } } }'
  const problemsOf = (
    allowDeferral: boolean,
    variables: string,
    files: Readonly<Record<string, string>> = {},
  ) => {
    const cwd = temporaryFolder({ 'hosts.yaml': `${hosts}\nall: { vars: { ${variables} } }\n`, ...files })
    const texts = (found: readonly Diagnostic[]) =>
      found.map(({ message, hint, severity }) => [message.replaceAll(cwd, ''), hint, severity])
    try {
      return texts(load('cluster.yaml', allowDeferral, { inventory: `${cwd}/hosts.yaml`, cwd }).warnings)
    } catch (error) {
      if (error instanceof InputError) return texts(error.diagnostics)
      throw error
    }
  }
  it.each([
    ['an undefined variable', 'cluster_manifests: "<%= nowhere %>"', /nowhere/],
    ['a misspelt variable', 'agent_tokne: a', /did you mean 'agent_token'/],
    ['a circular reference between variables', 'cluster_charts: "<%= k3s_addons_charts %>"', /circular/],
    ['a value of the wrong type', 'api_port: [a]', /api_port/],
    ['a wrong type for an option of a deferred role', 'kubeconfig: [a]', /kubeconfig/],
    ['a wrong type for an optional play', 'api_vip: 192.0.2.9, api_vip_timeout: soon', /api_vip_timeout/],
  ])('do not hide an error: %s', (_, variables, expected) => {
    const found = problemsOf(true, variables)
    expect(JSON.stringify(found)).toMatch(expected)
    expect(found).toEqual(problemsOf(false, variables))
  })

  it('do not hide that a copied role has an incompatible module', () => {
    const module = `import { defineControl, z } from 'tsplay'
      export default defineControl({ name: 'k8s_wait', doc: { summary: 'Apply', examples: [] }, args: z.strictObject({}), run: () => ({}) })`
    const files = { ...copyOf('kube_common'), 'roles/kube_common/library/k8s_wait.ts': module }
    const found = problemsOf(true, '', files)
    expect(JSON.stringify(found)).toContain('k8s_wait')
    expect(found).toEqual(problemsOf(false, '', files))
  })

  it('do not hide an error in a user role that overrides a shipped one', () => {
    const files = { ...copyOf('kube_addons'), 'roles/kube_addons/tasks/asked.yaml': '- copi: {}\n' }
    const found = problemsOf(true, '', files)
    expect(JSON.stringify(found)).toContain('copi')
    expect(found).toEqual(problemsOf(false, '', files))
  })
})
