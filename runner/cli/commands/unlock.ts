import type { AppOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { parseOptions } from '../parse-options.js'

/** `tsplay unlock [--force] HOST...`: the options of a run of unlock.yaml, on these hosts alone. @throws InputError */
export function unlockOptions(argv: readonly string[]): AppOptions {
  const options = parseOptions(argv.filter((word) => word !== '--force'))
  const { playbooks: hosts, extraVars } = options
  if (hosts.length === 0) throw usage('no hosts given', 'tsplay unlock -i inventory.yaml server-1')
  return {
    ...options,
    playbooks: ['unlock.yaml'],
    limit: hosts.join(','),
    extraVars: argv.includes('--force') ? new Map([...extraVars, ['unlock_force', true]]) : extraVars,
  }
}
