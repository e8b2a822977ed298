import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import type { Compiled } from '../../../../runner/expression/compiled.js'
import { compileTemplate } from '../../../../runner/expression/index.js'
import { documentedVariables } from '../../../../runner/library/role-options.js'
import type { ArgumentOption } from '../../../../runner/modules/control/validate-argument-spec.js'
import { allTasks, valuesOf } from '../../../../runner/playbook/check/index.js'
import { loadPlan } from '../../../../runner/playbook/load.js'
import type { Plan } from '../../../../runner/playbook/plays.js'
import { staticScopes } from '../../../../runner/playbook/read/static-scope.js'
import { withFile } from '../../../../runner/syntax/files.js'
import { extraLayer } from '../../../../runner/vars/extra.js'
import type { Layer } from '../../../../runner/vars/layers.js'
import { filesOfRun } from '../../../support/shipped-files.js'
import { cluster, findings, firstLine } from './findings.js'
import { runState, samples } from './samples.js'

const root = resolve(import.meta.dirname, '../../../..')
const variables = [...documentedVariables()]
/** Loading all playbooks takes some seconds. */
const loadTimeoutMs = 120_000
const isOfKubeadm = (name: string) => name.startsWith('kubeadm_')

describe('a wrong type is reported at its line', () => {
  const wrongFor = ({ type, context }: ArgumentOption): string =>
    type === 'dict' || context?.types?.includes('dict') || (type === 'raw' && !context?.types)
      ? '[a]'
      : '{ a: b }'
  /** Variables without a prefix are options of these playbooks. */
  const playbooks = [
    'cluster',
    'backup',
    'certificates',
    'restore',
    'stop',
    'reboot',
    'secrets-encryption',
    'status',
  ]
  const site = playbooks.map((name) => `- import_playbook: ${root}/playbooks/${name}.yaml\n`).join('')

  it.each(['k3s', 'kubeadm'])('for each variable of %s', { timeout: loadTimeoutMs }, (distribution) => {
    const some = variables.filter(
      ([name]) =>
        isOfKubeadm(name) === (distribution === 'kubeadm') &&
        !/^(distribution|(server|agent)_group)$/.test(name),
    )
    const lines = [
      ...some.map(([name, { option }]) => `${name}: ${wrongFor(option)}`),
      `distribution: ${distribution}`,
    ]
    const found = findings(cluster(...lines), {
      playbook: distribution === 'k3s' ? 'site.yaml' : 'cluster.yaml',
      files: { 'site.yaml': site },
    })
    const isReported = (name: string, at: number) =>
      found.some((text) => new RegExp(`^${firstLine + at} \\w+: variable '${name}' must be`).test(text))
    expect(some.length).toBeGreaterThan(20)
    expect(some.filter(([name], at) => !isReported(name, at)).map(([name]) => name)).toEqual([])
  })

  it.each(['distribution', 'server_group', 'agent_group'])('for %s', (name) => {
    const inventory = `server: { hosts: { s1: } }\nall:\n  vars:\n    ${name}: { a: b }\n`
    expect(findings(inventory, { playbook: 'reset.yaml' })).toContainEqual(
      expect.stringMatching(`^4 .*${name}`),
    )
  })
})

describe('another value changes what the roles compute', () => {
  let plan: Plan
  /** The expressions of all shipped tasks and variables, each with its source and the layers that it sees. */
  const expressions = new Map<Compiled, { readonly text: string; readonly layers: readonly Layer[] }>()

  beforeAll(() => {
    const names = readdirSync(`${root}/playbooks`).filter((name) => name.endsWith('.yaml'))
    const texts = {
      '/site.yaml': names.map((name) => `- import_playbook: ${root}/playbooks/${name}\n`).join(''),
      '/inventory.yaml': cluster(),
    }
    let files = filesOfRun()
    for (const [path, text] of Object.entries(texts)) files = withFile(files, path, { path, text })
    const options = { inventories: ['/inventory.yaml'], playbooks: ['/site.yaml'], extraVars: new Map() }
    plan = loadPlan({ ...options, files, cwd: root }).plan
    const seen = new Set<Layer['vars']>()
    const roles = new Set<string>()
    const templatesOf = (role?: string): (Compiled | undefined)[] =>
      role === undefined || roles.has(role) || !roles.add(role)
        ? []
        : (files.list(`${role}/templates`) ?? []).map(({ name }) =>
            compileTemplate(files.read(`${role}/templates/${name}`)!, () => undefined),
          )
    for (const play of plan.plays)
      for (const task of allTasks(play)) {
        const layers = [...play.layers, ...task.layers]
        const fresh = layers.filter(({ vars }) => !seen.has(vars) && seen.add(vars))
        const derived = fresh.flatMap(({ vars }) => [...vars.values()].map(({ value }) => value))
        const { when, environment, timeout } = task.keywords
        for (const each of [
          ...valuesOf(task),
          ...when,
          ...environment,
          timeout,
          ...derived,
          ...templatesOf(task.role?.path),
        ]) {
          if (!each?.span || each.constant || expressions.has(each)) continue
          expressions.set(each, { text: each.span.file.text.slice(each.span.start, each.span.end), layers })
        }
      }
  }, loadTimeoutMs)

  function evaluate(
    expression: Compiled,
    layers: readonly Layer[],
    given: object,
    host: string,
  ): string | undefined {
    const all = [...layers, extraLayer(new Map(Object.entries(given)))]
    try {
      return JSON.stringify(expression.evaluate(staticScopes(plan.inventory, all, plan.library)(host)))
    } catch {
      // It needs the result of a task.
      return undefined
    }
  }

  function twoValues({ type = 'str', choices, elements }: ArgumentOption): readonly unknown[] {
    if (choices) return type === 'list' ? [[choices[0]], [choices[1]]] : choices
    const lists = [[], elements === 'dict' ? [{ name: 'a' }] : ['a']]
    const byType: Record<string, unknown[]> = {
      bool: [true, false],
      int: [1, 7],
      list: lists,
      dict: [{}, { a: 'b' }],
    }
    return byType[type] ?? ['/a', '/b', null]
  }

  it.each([
    [{}, false],
    [{ force: 'true' }, 'true'],
    [{ k3s_reset_force: 'true' }, 'true'],
  ])('-e %j decides whether reset.yaml is forced', (given, expected) => {
    const { layers } = plan.plays.find(
      ({ name }) => name?.constant?.value === 'List the hosts and their clusters',
    )!
    const scope = staticScopes(plan.inventory, [...layers, extraLayer(new Map(Object.entries(given)))])('s1')
    expect(scope.lookup('kube_reset_force')?.value).toBe(expected)
  })

  it('for each variable', () => {
    const hasEffect = (name: string, option: ArgumentOption): boolean => {
      const { values = twoValues(option), through, host = 's1', ...state } = samples[name] ?? {}
      const given = { ...runState, distribution: isOfKubeadm(name) ? 'kubeadm' : 'k3s', ...state }
      const word = new RegExp(`\\b${name}\\b`)
      return [...expressions].some(([expression, { text, layers }]) => {
        if (through ? !text.includes(through) : !word.test(text)) return false
        const results = values.map((value) => evaluate(expression, layers, { ...given, [name]: value }, host))
        return new Set(results.filter((result) => result !== undefined)).size > 1
      })
    }
    expect(variables.filter(([name, { option }]) => !hasEffect(name, option)).map(([name]) => name)).toEqual(
      [],
    )
  })
})
