import { resolve } from 'node:path'
import { shippedFolder } from '../library/shipped-folder.js'
import { diskFiles } from '../syntax/files.js'
import { toPlain } from '../syntax/read.js'
import { parseYamlData } from '../syntax/yaml.js'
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

interface RoleOption {
  readonly type?: string
  readonly choices?: readonly unknown[]
  readonly description?: string | readonly string[]
}

const types: Readonly<Record<string, Schema>> = {
  int: { type: ['integer', 'string'], pattern: '^-?\\d+$' },
  bool: { type: ['boolean', 'string'] },
  dict: { type: 'object' },
}

/** Returns schemas for common inventory variables: the connection variables and those of the shipped roles. */
export function variableSchemas(): Readonly<Record<string, Schema>> {
  const files = diskFiles()
  const roles = shippedFolder('roles', files)
  const found: Record<string, Schema> = {}
  for (const [name, description] of Object.entries(connection)) found[name] = { description }
  const names = (files.list(roles) ?? []).map(({ name }) => name)
  // Base roles document the shared variables, so process roles without dependencies first.
  const hasDependencies = (role: string) => Number(files.isFile(resolve(roles, role, 'meta/main.yaml')))
  for (const role of names.toSorted((a, b) => hasDependencies(a) - hasDependencies(b))) {
    const file = files.read(resolve(roles, role, 'meta/argument_specs.yaml'))
    const node = file && parseYamlData(file, () => undefined)
    const specs = node && (toPlain(node) as { argument_specs?: Record<string, { options?: object }> })
    for (const spec of Object.values(specs?.argument_specs ?? {}))
      for (const [name, option] of Object.entries(spec.options ?? {})) found[name] ??= schemaOf(option)
  }
  return found
}

function schemaOf({ type, choices, description }: RoleOption): Schema {
  const value = choices && type !== 'list' ? { enum: choices } : (types[type ?? ''] ?? {})
  return { description: [description ?? ''].flat().join(' '), ...orTemplate(value) }
}
