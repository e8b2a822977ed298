import { isIPv6 } from 'node:net'
import { join, relative, resolve } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles, withFile } from '../../syntax/files.js'
import { commandHints } from '../command-hints.js'
import type { RunRequest } from '../start-run.js'
import { clusterName } from './init-name.js'

/** The options that are saved in the generated inventory, with their variable names. Passwords are never saved. */
const variableOfOption = {
  user: 'ansible_user',
  'private-key': 'ansible_ssh_private_key_file',
  'ssh-common-args': 'ansible_ssh_common_args',
  'ssh-extra-args': 'ansible_ssh_extra_args',
  'become-method': 'ansible_become_method',
} as const

type Values = Parameters<typeof readOptions>[0]

/** Builds the run for `tsplay init --from [USER@]HOST[:PORT]`, with an inventory of just that server. @throws InputError */
export function initRun(from: string, path: string, given: Values, cwd: string): RunRequest {
  const [, user, bracketed, plain, port] =
    /^(?:([^@\s]+)@)?(?:\[([\da-f:]+)\]|(\w[\w.-]*))(?::(\d+))?$/i.exec(from) ?? []
  const host = isIPv6(from) ? from : (bracketed ?? plain)
  if (host === undefined)
    throw usage(`'${from}' is not a host name or address`, 'tsplay init --from debian@10.0.0.11')
  const key = given['private-key']
  const values: Values = {
    ...given,
    ...(user !== undefined && { user }),
    ...(typeof key === 'string' && !key.startsWith('~') && { 'private-key': resolve(cwd, key) }),
  }
  const login = {
    ...Object.fromEntries(
      Object.entries(variableOfOption).flatMap(([option, name]) => {
        const value = values[option as keyof Values]
        return value === undefined ? [] : [[name, value]]
      }),
    ),
    ...(port !== undefined && { ansible_port: Number(port) }),
  }
  // Use a nonexistent directory, so that the group_vars of another inventory cannot apply.
  const inventory = resolve('/init --from/inventory.yaml')
  const text = JSON.stringify({
    all: { vars: port === undefined ? {} : { ansible_port: Number(port) } },
    server: { hosts: { [host]: {} } },
  })
  const disk = diskFiles()
  const playbook = join(shippedFolder('roles', disk), 'kube_adopt/init.yaml')
  const options = readOptions(
    { ...values, inventory: [inventory] },
    [playbook],
    readAnsibleSettings(process.env, cwd),
  )
  return {
    options: {
      ...options,
      extraVars: new Map<string, unknown>([
        ['kube_inventory_file', path],
        ['kube_login', login],
        ['kube_new_name', clusterName(path, [host])],
      ]),
    },
    rewriteHints: commandHints([relative(cwd, path)], (name) => resolve(cwd, name) === path),
    files: withFile(disk, inventory, { path: inventory, text }),
  }
}
