import { expect, it } from 'vitest'
import { causes } from '../../../roles/lib/status/diagnosis/types.js'
import { failedItem } from '../../../runner/engine/task/item.js'
import { problemFields } from '../../../runner/engine/task/problems.js'
import { ModuleFailure } from '../../../runner/modules/kit/module.js'
import { withCode } from '../../../runner/problems.js'
import { ConnectError } from '../../../runner/transport/transport.js'
import { consentCodes, problemCodes, warningCodes } from '../../../scripts/docs/problem-catalogue.js'
import { child, entriesOf, placeOf, readSources, stepsOf, textOf } from '../../../scripts/roles/sources.js'

const sources = readSources()
const steps = sources.filter(({ path }) => path.endsWith('.yaml')).flatMap(stepsOf)
const checks = steps
  .flatMap((step) => child(step, 'fail') ?? child(step, 'assert') ?? [])
  .filter((args) => textOf(child(args, 'that')) !== 'true')

const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map((match) => match[1]!)
const literals = (expression: string): string[] => captures(expression, /'([^']+)'/g)

it('each fail and assert has a code', () => {
  expect(checks.length).toBeGreaterThan(100)
  expect(checks.filter((args) => !child(args, 'code')).map(({ span }) => placeOf(span))).toEqual([])
})

it('the catalogue has exactly the codes in use, each once', () => {
  const status = sources.find(({ path }) => path === 'roles/lib/status/host.ts')!
  const used = new Set([
    ...checks
      .flatMap((args) => textOf(child(args, 'code')) ?? [])
      .flatMap((code) => (code.startsWith('<%') ? literals(code) : code)),
    ...sources
      .flatMap(({ text }) => captures(text, /\b(?:withCode|withDefaultCode|coded|ofCluster)\(([^,)]+)/g))
      .flatMap(literals),
    ...causes,
    ...steps.flatMap((step) => textOf(child(step, 'kube_plan_extras', 'code')) ?? []),
    // The default of kube_plan_extras.
    'objects',
    // The module get_url gives this one.
    'download',
    ...captures(status.text, /(?:&& |[?:] \[?)\[\s*'([a-z-]+)',/g),
    ...steps
      .flatMap((step) =>
        ['problems', 'warnings'].flatMap((key) => entriesOf(child(step, 'kube_status', key))),
      )
      .map(({ key }) => key),
  ])
  expect([...used].sort()).toEqual([consentCodes, problemCodes, warningCodes].flatMap(Object.keys).sort())
})

it.each([
  [['connect-auth'], new ConnectError('auth', 'x')],
  [['connect-become'], new ConnectError('become', 'x')],
  [['connect-host-key-unknown'], new ConnectError('host-key-unknown', 'x')],
  [['pool'], new ModuleFailure('x').coded('pool')],
  [['pool', 'api'], new ModuleFailure(['x', withCode('api', 'x')]).coded('pool')],
])('a shipped task reports %j', (codes, error) => {
  const run = { task: { isShipped: true, action: { kind: 'control' } } }
  const { problems } = problemFields(run as never, failedItem(undefined, error), () => expect.unreachable())
  expect(problems).toEqual(codes.map((code) => expect.objectContaining({ code, cause: 'x' })))
})

it('a coded failure of a module is a problem only in a shipped task, and keeps the command for a retry', () => {
  const fieldsOf = (isShipped: boolean, error: Error) =>
    problemFields(
      { task: { isShipped, action: { kind: 'module' } } } as never,
      failedItem(undefined, error),
      () => expect.unreachable(),
    )
  const coded = new ModuleFailure('x').coded('timeout')
  expect(fieldsOf(true, coded)).toMatchObject({
    problems: [{ code: 'timeout', cause: 'x' }],
    isTransient: true,
  })
  expect([fieldsOf(false, coded), fieldsOf(true, new ModuleFailure('x'))]).toEqual([{}, {}])
})
