import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Float } from '../../../../runner/expression/float.js'
import { helperFunctions } from '../../../../runner/expression/helpers.js'
import { controller } from '../../../../runner/expression/jinja/controller.js'
import { CallArguments } from '../../../../runner/expression/jinja/library/define.js'
import { filters } from '../../../../runner/expression/jinja/library/filters.js'
import { tests } from '../../../../runner/expression/jinja/library/tests.js'
import { lookupOf } from '../../../../runner/expression/jinja/lookups.js'
import { JinjaSyntaxError } from '../../../../runner/expression/jinja/parse/delimiters.js'
import type { Context } from '../../../../runner/expression/jinja/run/frame.js'
import { readCondition, readTemplate } from '../../../../runner/expression/jinja/run/template.js'
import { truth, UndefinedError, ValueError } from '../../../../runner/expression/jinja/values/values.js'
import { omit } from '../../../../runner/expression/omit.js'
import { Keyring } from '../../../../runner/secrets/vault/keyring.js'
import { toPlain } from '../../../../runner/syntax/read.js'
import { read } from '../../syntax/support.js'
import { scopeOf } from '../support.js'

interface Outcome {
  readonly value?: unknown
  readonly error?: string
}
type Kind = 'texts' | 'conditions' | 'files'

const folder = resolve(import.meta.dirname, '../../../recorded/jinja')
const results = JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8')) as Record<
  Kind,
  Record<string, Outcome>
>
const { vars } = toPlain(read(readFileSync(join(folder, 'texts.yaml'), 'utf8')).node!) as {
  vars: Record<string, unknown>
}

const scope = scopeOf({ ...vars, whole: new Float(vars.whole as number) })
const context: Context = {
  variable: (name) => (name === 'omit' ? { value: omit } : scope.lookup(name)),
  lookup: (name) =>
    lookupOf(name, {
      scope,
      context,
      folders: [folder],
      keyring: new Keyring([]),
      withVariables: () => context,
    }),
  renderText: (text) => readTemplate(text, { hasEscapes: false }).render(context),
  parseYaml: helperFunctions.get('fromYaml') as (text: string) => unknown,
  controller,
}

const render: Record<Kind, (text: string) => unknown> = {
  texts: (text) => {
    const value = readTemplate(text, { hasEscapes: false }).render(context)
    // The recorded JSON cannot distinguish 2.0 from 2.
    return value instanceof Float ? value.value : value
  },
  conditions: (text) => truth(readCondition(text).render(context)),
  files: (text) => readTemplate(text).render(context),
}

const environment = { HOME: '/root', TZ: 'UTC', SOME_VARIABLE: 'its value' }
const before = Object.fromEntries(Object.keys(environment).map((name) => [name, process.env[name]]))
beforeAll(() => void Object.assign(process.env, environment))
afterAll(() => {
  for (const [name, value] of Object.entries(before))
    if (value === undefined) delete process.env[name]
    else process.env[name] = value
})

/** The cases where tsplay deliberately differs from ansible-core, with tsplay's result. */
const differences: Readonly<Record<string, unknown>> = {
  // ansible-core rejects non-boolean conditions, but existing playbooks use them.
  n: true,
  s: true,
  "'x' if yes_ else ''": true,
  // ansible-core accepts this in a variable but not in an argument. Releases before 2.19 accepted both.
  '{{ "yes" if no_ }}': '',
  // ansible-core 2.22 derives another salt from the given one. These are the results of 2.19.
  "{{ 'secret' | password_hash('sha512', 'saltstring', rounds=5000) }}":
    '$6$saltstring$AIsRs/Ee56G/tC8MEHhvReZTfx8u3rXXMl6eYrjCG9ibix19DxoMBLogdTET5Ukw9Sf7eZTITsuk0Ry5qulYz.',
  "{{ 'secret' | password_hash('sha512', 'saltstring', rounds=6000) }}":
    '$6$rounds=6000$saltstring$6m/rho.Y89Tx0XxzfKEm1dz4gS.SdLlPi7wkuOguYAobRB/kMquHEjIpY163QpngHTMyMQz0iHXVWuQrd1NXx0',
  "{{ 'a longer secret than thirty-two letters' | password_hash('sha256', 'abcdefgh01234567', rounds=1234) }}":
    '$5$rounds=1234$abcdefgh01234567$I2S7.PiPZtJeauQtHnVTLdoNvW2JPdegDtclWUBflCC',
}

/** Asserts that the template fails with a Jinja error, not with a crash such as a TypeError. */
function expectRefusal(kind: Kind, text: string): void {
  const isJinjaError = (error: unknown) =>
    [ValueError, UndefinedError, JinjaSyntaxError].some((type) => error instanceof type)
  expect(() => render[kind](text)).toThrow(expect.toSatisfy(isJinjaError))
}

describe.each(Object.keys(render) as Kind[])('%s match the recorded output of ansible-core', (kind) => {
  it.each(Object.entries(results[kind]))('%j', (text, { value, error }) => {
    if (text in differences) expect(render[kind](text)).toEqual(differences[text])
    else if (error === undefined) expect(render[kind](text)).toEqual(value)
    else expectRefusal(kind, text)
  })
})

it('every filter and test reads all the parameters that it declares', () => {
  onTestFinished(() => void vi.restoreAllMocks())
  const unread = new Set<string>()
  const get = vi.spyOn(CallArguments.prototype, 'get')
  for (const [definition, name] of new Map([...filters, ...tests].map(([name, each]) => [each, name]))) {
    for (const parameter of definition.parameters) unread.add(`${name}: ${parameter}`)
    const { call } = definition
    vi.spyOn(definition, 'call').mockImplementation((...args) => {
      const start = get.mock.calls.length
      try {
        return call(...args)
      } finally {
        for (const [parameter] of get.mock.calls.slice(start)) unread.delete(`${name}: ${parameter}`)
      }
    })
  }
  for (const kind of Object.keys(render) as Kind[])
    for (const [text, { error }] of Object.entries(results[kind]))
      if (error && !(text in differences)) expectRefusal(kind, text)
      else render[kind](text)
  for (const text of unrecorded) render.texts(`{{ ${text} }}`)
  expect([...unread]).toEqual([])
})

/** Calls that cannot be recorded with ansible-core alone. */
const unrecorded = [
  ...['ipaddr', 'ipv4', 'ipv6', 'ipmath', 'ipsubnet', 'network_in_network', 'network_in_usable'].map(
    (name) => `'10.0.0.0/8' | ${name}`,
  ),
  "{} | json_query('a')",
  "[{}] | groupby('k', default=2)",
  "map | attr('b')",
  "'/' is same_file('/')",
]

it.each([
  ["'a' | b64encode(encoding='cp037')", 'cp037'],
  ["'/w==' | b64decode", 'not text'],
  ['1 | to_json(allow_nan=false)', 'allow_nan'],
  ["'a' | comment(decor='x')", 'decor'],
  ["'a' | regex_search('a', ignore_case=true)", 'ignore_case'],
  ["'a' | password_hash(ident='2b')", 'ident'],
  ["'ab'.startswith('b', 1)", 'startswith'],
  ["'01' | to_datetime('%-d')", '%-d'],
  ["'%10Y' | strftime", '%10Y'],
  ["lookup('env', 'A', defualt='x', errors='ignore')", 'defualt'],
  ["lookup('password', '/dev/null lenght=3')", 'lenght'],
  ["lookup('first_found', {'files': 'a', 'path': 'b'})", 'option path'],
  ["lookup('file', '/dev/zero')", '50 MiB'],
])('rejects %s and names the cause', (text, name) => {
  expect(() => render.texts(`{{ ${text} }}`)).toThrow(name)
})
