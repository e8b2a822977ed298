import { existsSync } from 'node:fs'
import { isIPv6 } from 'node:net'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { usage } from '../../errors.js'

export interface Destination {
  readonly host: string
  readonly user: string | undefined
  readonly port: number | undefined
}

/** Parses `[USER@]HOST[:PORT]`. An IPv6 address with a port is in brackets. @throws InputError */
export function parseDestination(text: string): Destination {
  const [, user, rest = ''] = /^(?:([^\s-]\S*)@)?(.*)$/s.exec(text)!
  if (isIPv6(rest)) return { host: rest, user, port: undefined }
  const [, name = '', digits] = /^(.*?)(?::(\d+))?$/s.exec(rest)!
  const host = isIPv6(name.slice(1, -1)) && name.startsWith('[') ? name.slice(1, -1) : name
  const port = digits === undefined ? undefined : Number(digits)
  if (!isIPv6(host) && !/^(?!-)(?:[\w.-]|\[\w+:\w+\])+$/.test(host))
    throw usage(
      `'${text}' is not a host name or address`,
      'write [USER@]HOST[:PORT], such as debian@10.0.0.11',
    )
  if (port === 0 || Number(port) > 65_535) throw usage(`the port of '${text}' must be from 1 to 65535`)
  return { host, user, port }
}

/** The options that are saved in the generated inventory, with their variable names. Passwords are never saved. */
export const savedOptions = {
  user: 'ansible_user',
  'private-key': 'ansible_ssh_private_key_file',
  'ssh-common-args': 'ansible_ssh_common_args',
  'ssh-extra-args': 'ansible_ssh_extra_args',
  'become-method': 'ansible_become_method',
} as const

export const loginVariables = (values: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(savedOptions).flatMap(([option, name]) =>
      values[option] === undefined ? [] : [[name, values[option]]],
    ),
  )

/** Returns a path of the key that works in any directory. */
export const keyPath = (file: string, cwd: string): string =>
  file.startsWith('~') ? file : resolve(cwd, file)

/** @throws InputError */
export function existingKey(file: string, cwd: string): string {
  const path = keyPath(file, cwd)
  if (!existsSync(path.replace(/^~(?=\/)/, homedir))) throw usage(`the key file ${file} does not exist`)
  return path
}

/**
 * Returns the line of a host in the inventory.
 * @param all the hosts of the cluster. Machines behind forwarded ports of one address need names of their own.
 */
export function hostLine(
  { host, user, port }: Destination,
  all: readonly Destination[],
  usualUser: string,
): string {
  const isShared = all.filter((other) => other.host === host).length > 1
  const variables = Object.entries({
    ansible_host: isShared ? host : undefined,
    ansible_port: port,
    ansible_user: user === usualUser ? undefined : user,
  }).flatMap(([name, value]) => (value === undefined ? [] : `${name}: ${JSON.stringify(value)}`))
  const name = isShared ? `${host.replaceAll(':', '-')}-${port ?? 22}` : host
  return `${JSON.stringify(name)}:${variables.length > 0 ? ` { ${variables.join(', ')} }` : ''}`
}
