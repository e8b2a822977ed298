import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AppOptions } from '../../../runner/app/options/options.js'
import { emptyOutline } from '../../../runner/app/plan/complete-plan.js'
import type { Loaded } from '../../../runner/app/plan/predict.js'
import { runReviewed } from '../../../runner/app/plan/review.js'
import type { ProcessContext } from '../../../runner/app/process-context.js'
import { Interrupted } from '../../../runner/errors.js'
import { createRedactor } from '../../../runner/secrets/redact.js'
import { temporaryFolder } from '../../support/playbook.js'

/** The result of a run in check mode. */
interface Check {
  readonly steps?: string[]
  readonly exitCode?: number
  readonly data?: string
}

interface Scene {
  readonly first?: Check
  /** The check after the question. Default: the same result. */
  readonly second?: Check
  readonly answer?: string | Error
  readonly editsWhileAsked?: 'playbook' | 'manifest'
  readonly options?: Partial<AppOptions>
}

/** Reviews a playbook that removes a node of the cluster `shop`. Returns the options of its checks and its real runs. */
async function review({ first = {}, second = first, answer = 'yes', editsWhileAsked, options }: Scene) {
  const cwd = temporaryFolder({ manifest: 'old' })
  const [checks, real]: [AppOptions[], AppOptions[]] = [[], []]
  const contexts: ProcessContext[] = []
  const loaded: Loaded = {
    files: [],
    editedFiles: () => (editsWhileAsked === 'playbook' ? ['apply.yaml'] : []),
    watch(listener) {
      listener(join(cwd, 'manifest'))
      return () => undefined
    },
    async run(given, context, intercept) {
      contexts.push(context)
      ;(given.check ? checks : real).push(given)
      const { steps = ['Remove a1'], exitCode = 0, data } = checks.length === 1 ? first : second
      const outline = { ...emptyOutline, steps: steps.map((text) => ({ text })) }
      const variables = new Map([['tsplay_confirmation', { value: { constant: { value: 'shop' } } }]])
      const run = {
        summaries: new Map([['Plan', { outline }]]),
        hosts: new Map([['s1', { variables }]]),
        redactor: createRedactor(),
      }
      intercept?.({ type: 'run_finished', exitCode, stats: {}, summaries: [{ data }] } as never, run as never)
      return 0
    },
  }
  const stop = new AbortController()
  const silent = { write: () => undefined }
  async function ask() {
    if (editsWhileAsked === 'manifest') writeFileSync(join(cwd, 'manifest'), 'new')
    if (answer instanceof Error) throw answer
    return answer
  }
  const code = await runReviewed(
    loaded,
    { review: 'ask', inventories: [], extraVars: new Map([['size', 1]]), ...options } as AppOptions,
    {
      ...{ cwd, ask, stdout: silent, stderr: silent, colour: false },
      ...{ stop: stop.signal, abort: stop.signal, interrupt: () => stop.abort() },
    },
  )
  return { code, checks, real, contexts, stop }
}

const byName = { asksForName: true }
const yes = { review: 'yes' } as const

it.each<[string, Scene]>([
  ['yes', {}],
  ['yes in capitals, with spaces', { answer: ' YES ' }],
  ['the name', { answer: 'shop', options: byName }],
  ['the name, while a host is unreachable', { answer: 'shop', options: byName, first: { exitCode: 4 } }],
  ['--yes', { answer: 'no', options: yes }],
])('the plan runs after %s', async (_title, scene) => {
  expect(await review(scene)).toMatchObject({ code: 0, real: [{}] })
})

it.each<[string, Scene, number]>([
  ['no', { answer: 'no' }, 3],
  ['an empty answer', { answer: '' }, 3],
  ['y', { answer: 'y' }, 3],
  ['yes in place of the name', { options: byName }, 3],
  ['the name in capitals', { answer: 'SHOP', options: byName }, 3],
  ['a question without a terminal', { answer: new Error('no terminal') }, 3],
  ['Ctrl-C', { answer: new Interrupted() }, 130],
  ['tsplay plan', { options: { review: 'show' } }, 0],
  ['a plan without changes', { first: { steps: [] } }, 0],
  ['a failed check', { first: { exitCode: 2 }, options: yes }, 2],
  [
    'a failed check that has named the cluster',
    { first: { exitCode: 2 }, options: { ...yes, ...byName } },
    2,
  ],
  ['a check with an unreachable host', { first: { exitCode: 4 }, options: yes }, 4],
  ['another step in the second check', { second: { steps: ['Remove a2'] } }, 3],
  ['another summary in the second check', { second: { data: 'other' } }, 3],
  ['a locked host in the second check', { second: { exitCode: 5 } }, 5],
  ['an edit of the playbook during the question', { editsWhileAsked: 'playbook' }, 3],
  ['an edit of a manifest during the question', { editsWhileAsked: 'manifest' }, 3],
])('nothing runs after %s', async (_title, scene, code) => {
  expect(await review(scene)).toMatchObject({ code, real: [] })
})

it.each([
  ['ask', [undefined, true]],
  ['yes', [true]],
] as const)('with the review %s, the last check locks the hosts', async (kind, locks) => {
  const { checks } = await review({ options: { review: kind } })
  expect(checks.map(({ locksFirst }) => locksFirst)).toEqual(locks)
})

it('Ctrl-C reaches both checks and the real run', async () => {
  const { contexts, stop } = await review({})
  stop.abort()
  expect(contexts.map((context) => context.stop.aborted)).toEqual([true, true, true])
})

describe('the real run', () => {
  it.each([
    ['yes', {}, {}],
    ['shop', byName, { confirm: 'shop' }],
  ])('gets what the answer %s has approved', async (answer, options, confirmed) => {
    const { real } = await review({ answer, options, first: { data: 'steps' } })
    expect(Object.fromEntries(real[0]!.extraVars)).toStrictEqual({
      size: 1,
      tsplay_approved: [{ data: 'steps' }],
      ...confirmed,
    })
  })
})

describe('--plan', () => {
  async function saved(): Promise<string> {
    const planOut = join(temporaryFolder(), 'plan.json')
    await review({ options: { review: 'show', planOut } })
    return planOut
  }

  it.each([
    [['Remove a1'], 0, 1],
    [['Remove a1', 'Remove a2'], 3, 0],
    [[], 3, 0],
  ])('has approved the removal of a1, and the steps are now %j', async (steps, code, runs) => {
    const result = await review({ first: { steps }, options: { ...yes, planFile: await saved() } })
    expect([result.code, result.real.length]).toEqual([code, runs])
  })

  it('cannot be saved from a failed check', async () => {
    const planOut = join(temporaryFolder({ 'plan.json': 'old' }), 'plan.json')
    await review({ first: { exitCode: 2 }, options: { review: 'show', planOut } })
    expect(readFileSync(planOut, 'utf8')).toBe('old')
  })

  it.each([
    [{}, 'there is no file'],
    [{ saved: '{"tsplay_plan": 2}' }, 'is from a newer tsplay'],
    [{ saved: '{"tsplay_plan": 1}' }, 'is not a saved plan'],
    [{ saved: '{' }, 'is not a saved plan'],
  ])('is refused with the files %j', async (files, reason) => {
    const planFile = join(temporaryFolder(files), 'saved')
    await expect(review({ options: { ...yes, planFile } })).rejects.toThrow(reason)
  })
})
