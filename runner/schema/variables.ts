import { documentedVariables } from '../library/role-options.js'
import type { ArgumentOption } from '../modules/control/validate-argument-spec.js'
import { orTemplate, type Schema } from './keywords.js'

/** The connection variables and their descriptions. */
const connection: Readonly<Record<string, string>> = {
  ansible_host: 'Address or name to connect to (the name of the host).',
  ansible_port: 'SSH port (22).',
  ansible_user: 'User to log in as.',
  ansible_password: 'Password to log in with. A key or --ask-pass is safer.',
  ansible_connection: 'ssh or local.',
  ansible_ssh_private_key_file: 'Key to log in with.',
  ansible_ssh_common_args: 'Options of ssh, such as -o ProxyJump=bastion.',
  ansible_host_key_checking: 'false accepts any host key.',
  ansible_become: 'Run tasks as another user.',
  ansible_become_user: 'The user to become (root).',
  ansible_become_method: 'sudo, su or doas.',
  ansible_become_password: 'Password for sudo, su or doas. --ask-become-pass is safer.',
}

/** What YAML may have for each type. Text is converted to a number, a boolean or a list. */
const types: Readonly<Record<string, Schema>> = {
  str: { type: ['string', 'number', 'boolean'] },
  path: { type: 'string' },
  int: { type: ['integer', 'string'], pattern: '^-?\\d+$' },
  bool: { type: ['boolean', 'string'] },
  list: { type: ['array', 'string'] },
  dict: { type: 'object' },
}

/** Returns schemas for common inventory variables: the connection variables and those of the shipped roles. */
export function variableSchemas(): Readonly<Record<string, Schema>> {
  return Object.fromEntries([
    ...Object.entries(connection).map(([name, description]) => [name, { description }]),
    ...[...documentedVariables()].map(([name, { option }]) => [name, schemaOf(option)]),
  ])
}

function schemaOf({ type = 'str', choices, description, context }: ArgumentOption): Schema {
  const values =
    choices && type !== 'list'
      ? [{ enum: choices }]
      : (context?.types ?? [type]).map((each) => types[each] ?? {})
  return {
    description: [description ?? ''].flat().join(' '),
    ...orTemplate({ anyOf: [...values, { type: 'null' }] }),
  }
}
