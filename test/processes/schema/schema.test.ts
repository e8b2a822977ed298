import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { z } from 'zod'
import { schemaCommand } from '../../../runner/cli/commands/schema.js'
import { supported } from '../../../runner/playbook/read/keywords.js'
import { jsonSchema, type SchemaName } from '../../../runner/schema/index.js'
import { keywordDocs } from '../../../runner/schema/keywords.js'
import { library } from '../../support/library.js'
import { temporaryFolder } from '../../support/playbook.js'

const root = resolve(import.meta.dirname, '../../..')

const schemas = new Map<SchemaName, z.ZodType>()

/** Validates content against a schema, and returns the issues. */
function problems(name: SchemaName, content: unknown): readonly unknown[] {
  const schema = schemas.get(name) ?? z.fromJSONSchema(jsonSchema(name, library) as never)
  schemas.set(name, schema)
  return schema.safeParse(content).error?.issues ?? []
}

const yaml = (text: string): unknown => parse(text, { merge: true })

describe('the shipped files', () => {
  it.each([
    ['playbook', 'playbooks', /^[^/]+\.yaml$/],
    ['tasks', 'roles', /^\w+\/(tasks|handlers)\/.*\.yaml$/],
    ['inventory', 'inventories', /\.yaml$/],
    ['meta', 'roles', /^\w+\/meta\/.*\.yaml$/],
  ] as const)('the %s files in %s match their schema', (name, folder, pattern) => {
    const all = readdirSync(resolve(root, folder), { recursive: true, encoding: 'utf8' })
    const files = all.filter((file) => pattern.test(file))
    expect(files.length).toBeGreaterThan(4)
    const invalidFiles = files.flatMap((file) => {
      const found = problems(name, yaml(readFileSync(resolve(root, folder, file), 'utf8')))
      return found.length === 0 ? [] : [`${file}: ${JSON.stringify(found).slice(0, 600)}`]
    })
    expect(invalidFiles).toEqual([])
  })
})

it.each([
  ['playbook', 'playbooks'],
  ['inventory', 'inventories'],
])(
  'the shipped %s files refer to the schema that `tsplay schema --write .schemas` writes',
  async (name, folder) => {
    const files = readdirSync(resolve(root, folder)).filter((file) => file.endsWith('.yaml'))
    const lines = files.map((file) =>
      /^# yaml-language-server: (.*)$/m.exec(readFileSync(resolve(root, folder, file), 'utf8')),
    )
    expect(new Set(lines.map((line) => line?.[1]))).toEqual(new Set([`$schema=.schemas/${name}.schema.json`]))
    const cwd = temporaryFolder()
    const stream = { write: () => undefined }
    await schemaCommand(['--write', '.schemas'], { cwd, stdout: stream, stderr: stream })
    const written = readFileSync(`${cwd}/.schemas/${name}.schema.json`, 'utf8')
    expect(JSON.parse(written)).toEqual(jsonSchema(name as SchemaName, library))
  },
)

it.each([
  ['playbook', '[{ hosts: all, tasks: [{ copy: { dest: /a, content: x } }] }]', true],
  ['playbook', '[{ hosts: all, task: [] }]', false],
  ['playbook', '[{ tasks: [] }]', false],
  ['playbook', '[{ part: a, possible_values: { b: c } }]', true],
  ['playbook', '[{ options: { a: b } }]', false],
  ['playbook', '[{ import_playbook: a.yaml, when: x }]', true],
  ['tasks', '[{ ansible.builtin.apt: { name: "{{ packages }}" }, become: "{{ x }}" }]', true],
  ['tasks', '[{ copy: { dst: /a } }]', false],
  ['tasks', '[{ copy: src=a dest=/b }]', true],
  ['tasks', '[{ coppy: { dest: /a } }]', false],
  ['tasks', '[{ block: [{ ping: }], rescue: [{ pong: }] }]', false],
  ['tasks', '[{ ping: , become: perhaps }]', false],
  ['inventory', 'web: { hosts: { a: { ansible_port: 22 } }, children: { db: { host: } } }', false],
  ['inventory', 'web: { hosts: { "a[1:3]": }, children: { db: }, vars: { any: thing } }', true],
  ['meta', 'argument_specs: { main: { options: { a: { type: text } } } }', false],
  ['meta', 'dependencies: [{ role: a, b: c }]', true],
] as const)('%s: %s is valid: %s', (name, text, isValid) => {
  expect(problems(name, yaml(text)).length === 0).toBe(isValid)
})

it('has a description for every keyword and argument', () => {
  const known = new Set(Object.values(supported).flatMap((names) => [...names]))
  expect([...known].filter((name) => !keywordDocs[name] && !name.startsWith('with_'))).toEqual([])
  expect(Object.keys(keywordDocs).filter((name) => !known.has(name))).toEqual([])
  const { definitions } = jsonSchema('tasks', library) as {
    definitions: Record<string, { description?: string }>
  }
  expect(definitions.module_copy).toMatchObject({
    description: expect.any(String),
    anyOf: [{ properties: { dest: { description: expect.stringMatching(/./) } } }, {}],
  })
})
