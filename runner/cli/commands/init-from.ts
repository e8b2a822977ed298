import { join, relative, resolve } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles, withFile } from '../../syntax/files.js'
import { commandForm } from '../command-hints.js'
import type { RunRequest } from '../start-run.js'
import { keyPath, loginVariables, parseDestination } from './init-login.js'
import { clusterName } from './init-name.js'

type Values = Parameters<typeof readOptions>[0]

/** Builds the run for `tsplay init --from [USER@]HOST[:PORT]`, with an inventory of just that server. @throws InputError */
export function initRun(from: string, path: string, given: Values, cwd: string): RunRequest {
  const { user, host, port } = parseDestination(from)
  if (host.includes('[')) throw usage(`--from takes one host, not the range ${host}`)
  const key = given['private-key']
  const values: Values = {
    ...given,
    ...(user !== undefined && { user }),
    ...(typeof key === 'string' && { 'private-key': keyPath(key, cwd) }),
  }
  const login = {
    ...loginVariables(values),
    ...(port !== undefined && { ansible_port: port }),
  }
  // Use a nonexistent directory, so that the group_vars of another inventory cannot apply.
  const inventory = resolve('/init --from/inventory.yaml')
  const text = JSON.stringify({
    all: { vars: port === undefined ? {} : { ansible_port: port } },
    server: { hosts: { [host]: {} } },
  })
  const disk = diskFiles()
  const playbook = join(shippedFolder('roles', disk), 'kube_cluster/playbooks/init.yaml')
  const options = readOptions(
    { ...values, inventory: [inventory] },
    [playbook],
    readAnsibleSettings(process.env, cwd),
  )
  return {
    options: {
      ...options,
      isInteractive: true,
      extraVars: new Map<string, unknown>([
        ['kube_inventory_file', path],
        ['kube_login', login],
        ['kube_new_name', clusterName(path, [host])],
      ]),
    },
    commandForm: commandForm('init', [relative(cwd, path)]),
    files: withFile(disk, inventory, { path: inventory, text }),
  }
}
