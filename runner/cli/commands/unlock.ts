import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { usage } from '../../errors.js'
import { noInventory, withDefaultInventory } from '../default-inventory.js'
import { parseOptions } from '../parse-options.js'
import type { RunRequest } from '../start-run.js'

/** Converts `tsplay unlock [--force] HOST...` into a run of unlock.yaml that is limited to these hosts. @throws InputError */
export function unlockRun(argv: readonly string[], cwd: string): RunRequest {
  const parsed = parseOptions(
    argv.filter((word) => word !== '--force'),
    readAnsibleSettings(process.env, cwd),
  )
  const { options, notes } = withDefaultInventory(parsed, cwd)
  const { playbooks: hosts, extraVars } = options
  if (hosts.length === 0) throw usage('no hosts given', 'tsplay unlock -i inventory.yaml server-1')
  if (options.inventories.length === 0 && !options.syntaxCheck) throw noInventory('unlock HOST')
  return {
    notes,
    options: {
      ...options,
      playbooks: ['unlock.yaml'],
      isInteractive: true,
      limit: hosts.join(','),
      extraVars: argv.includes('--force') ? new Map([...extraVars, ['unlock_force', true]]) : extraVars,
    },
  }
}
