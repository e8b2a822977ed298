import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import type { AppOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { parseOptions } from '../parse-options.js'

/** Converts `tsplay unlock [--force] HOST...` into a run of unlock.yaml that is limited to these hosts. @throws InputError */
export function unlockOptions(argv: readonly string[]): AppOptions {
  const options = parseOptions(
    argv.filter((word) => word !== '--force'),
    readAnsibleSettings(process.env, process.cwd()),
  )
  const { playbooks: hosts, extraVars } = options
  if (hosts.length === 0) throw usage('no hosts given', 'tsplay unlock -i inventory.yaml server-1')
  return {
    ...options,
    playbooks: ['unlock.yaml'],
    limit: hosts.join(','),
    extraVars: argv.includes('--force') ? new Map([...extraVars, ['unlock_force', true]]) : extraVars,
  }
}
