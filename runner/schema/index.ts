import { z } from 'zod'
import { argumentTypes } from '../modules/control/validate-argument-spec.js'
import type { Library } from '../modules/library.js'
import { moduleAliases } from '../modules/registry.js'
import { optionDeclaration } from '../playbook/header-options.js'
import { type KeywordContext, supported } from '../playbook/read/keywords.js'
import { optionFields } from '../playbook/read/role/options.js'
import { metaFields } from '../playbook/read/role/role.js'
import { keywordSchema, type Schema, template } from './keywords.js'
import { moduleSchemas } from './modules.js'
import { variableSchemas } from './variables.js'

export const schemaNames = ['playbook', 'tasks', 'inventory', 'meta'] as const
export type SchemaName = (typeof schemaNames)[number]

/** Returns the JSON Schema (draft 7) for a kind of file. It is generated from the definitions that the planner uses. */
export function jsonSchema(name: SchemaName, library: Library): Schema {
  const { title, definitions, ...schema } = schemaBuilders[name](library)
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: `tsplay: ${title}`,
    ...schema,
    definitions: { template, ...(definitions as Schema) },
  }
}

const schemaBuilders: Readonly<Record<SchemaName, (library: Library) => Schema>> = {
  playbook: (library) => ({
    title: 'playbook',
    type: 'array',
    items: {
      anyOf: [
        { ...object('play'), required: ['hosts'] },
        { ...playbookHeader(), required: ['description'] },
        { ...playbookHeader(), required: ['part'] },
        { ...object('import_playbook'), required: ['import_playbook'] },
        {
          ...object('import_playbook', {
            'ansible.builtin.import_playbook': keywordSchema('import_playbook'),
          }),
          required: ['ansible.builtin.import_playbook'],
        },
      ],
    },
    definitions: taskDefinitions(library),
  }),
  tasks: (library) => ({
    title: 'file of tasks or handlers',
    anyOf: [{ $ref: '#/definitions/handlers' }],
    definitions: taskDefinitions(library),
  }),
  inventory: () => ({
    title: 'inventory',
    type: 'object',
    additionalProperties: { $ref: '#/definitions/group' },
    definitions: inventoryDefinitions(),
  }),
  meta: () => ({
    title: 'metadata of a role',
    type: 'object',
    properties: {
      ...Object.fromEntries(metaFields.map((field) => [field, {}])),
      allow_duplicates: keyword('boolean', 'The role may run more than once on a host.'),
      dependencies: {
        description: 'Roles that run before this one.',
        type: ['array', 'null'],
        items: { anyOf: [{ type: 'string' }, { type: 'object' }] },
      },
      argument_specs: {
        description: 'The variables of the role, by file of tasks.',
        type: ['object', 'null'],
        additionalProperties: {
          type: ['object', 'null'],
          properties: { options: { $ref: '#/definitions/options' } },
        },
      },
    },
    additionalProperties: false,
    definitions: { options: { type: ['object', 'null'], additionalProperties: roleOption() } },
  }),
}

const keyword = (type: string, description: string): Schema => ({ description, type })

function optionSchemas(): Schema[] {
  const from = z.string().describe('The playbook whose header declares the option. Other fields override it.')
  return [optionDeclaration(), optionDeclaration().partial().extend({ from })].map((declaration) => {
    const { $schema: _dialect, ...schema } = z.toJSONSchema(declaration)
    return schema as Schema
  })
}

const playbookHeader = (): Schema => ({
  type: 'object',
  properties: {
    description: keyword('string', 'The purpose of the playbook. Its first line is the summary.'),
    part: keyword('string', 'Instead of description: the purpose of a playbook that can only be imported.'),
    pass: keyword('string', 'The name under which `tsplay_passes` asks for the plays of this part.'),
    configures: keyword('boolean', 'Whether the playbook writes the settings of the inventory to hosts.'),
    tsplay_version: keyword(
      'string',
      'The version of a shipped playbook. A copy runs only with that version.',
    ),
    possible_values: keyword('object', 'For each variable, the list of values that it can have in this run.'),
    plan: {
      ...keyword(
        'string',
        'For a shipped playbook: whether its command asks after the plan, or only shows it with --check.',
      ),
      enum: ['ask', 'confirm', 'show'],
    },
    flags: keyword('object', 'No effect: an option with a type has a flag.'),
    result: keyword('boolean', 'For a shipped playbook: its command prints only the summary Result.'),
    listed: keyword('object', 'For a shipped playbook: its heading in the help, with its position.'),
    examples: keyword('array', 'For a shipped playbook: command lines for its help.'),
    checks: keyword('array', 'Functions of roles that check the inventory before the run.'),
    options: {
      ...keyword('object', 'The variables of the command line. One with a type has a flag.'),
      additionalProperties: { anyOf: [{ type: 'string' }, ...optionSchemas()] },
    },
  },
  additionalProperties: false,
})

/** Returns the schema of a mapping with the keywords allowed in `place`, plus the properties in `extraProperties`. */
function object(place: KeywordContext, extraProperties: Readonly<Record<string, Schema>> = {}): Schema {
  const keywords = [...supported[place]].map((name) => [name, keywordSchema(name)] as const)
  return {
    type: 'object',
    properties: { ...Object.fromEntries(keywords), ...extraProperties },
    additionalProperties: false,
  }
}

/** Returns the definitions for tasks, handlers and roles, including every module and its aliases. */
function taskDefinitions(library: Library): Schema {
  const schemas = moduleSchemas(library)
  const definitions = Object.fromEntries(
    Object.entries(schemas).map(([name, schema]) => [`module_${name}`, schema]),
  )
  const names = Object.keys(schemas).map((name) => [name, name] as const)
  const actions = Object.fromEntries(
    [...names, ...Object.entries(moduleAliases).filter(([, name]) => schemas[name])].map(([key, name]) => [
      key,
      { description: schemas[name]!.description, allOf: [{ $ref: `#/definitions/module_${name}` }] },
    ]),
  )
  const task = (place: 'task' | 'handler'): Schema => ({
    anyOf: [
      { ...object(place, actions), patternProperties: { '^\\w+\\.\\w+\\.\\w+$': {} } },
      { ...object('block'), required: ['block'] },
    ],
  })
  const list = (items: Schema): Schema => ({ type: ['array', 'null'], items })
  return {
    ...definitions,
    task: task('task'),
    tasks: list({ $ref: '#/definitions/task' }),
    handlers: list(task('handler')),
    loop_control: object('loop_control'),
    // Other keys are parameters of the role.
    roles: list({ anyOf: [{ type: 'string' }, { ...object('role'), additionalProperties: true }] }),
  }
}

function inventoryDefinitions(): Schema {
  const vars = { type: ['object', 'null'], properties: variableSchemas() }
  const mapOf = (value: Schema): Schema => ({
    anyOf: [{ type: ['string', 'null'] }, { type: 'object', additionalProperties: value }],
  })
  return {
    vars,
    group: {
      type: ['object', 'null'],
      properties: {
        hosts: {
          description: 'Hosts with their variables. A name can be a range: web-[1:3].',
          ...mapOf({ $ref: '#/definitions/vars' }),
        },
        children: { description: 'Child groups.', ...mapOf({ $ref: '#/definitions/group' }) },
        vars: {
          description: 'Variables of all hosts of the group.',
          allOf: [{ $ref: '#/definitions/vars' }],
        },
      },
      additionalProperties: false,
    },
  }
}

function roleOption(): Schema {
  return {
    type: ['object', 'null'],
    properties: {
      ...Object.fromEntries(optionFields.map((field) => [field, {}])),
      type: { enum: [...argumentTypes] },
      elements: { enum: [...argumentTypes] },
      required: { type: 'boolean' },
      no_log: keyword('boolean', 'Never show the value.'),
      choices: { type: 'array' },
      options: { $ref: '#/definitions/options' },
    },
    additionalProperties: false,
  }
}
