import type { AppOptions } from '../app/options/options.js'
import { playbookPath, shippedPath } from './playbook-docs.js'

const briefPlaybook = 'cluster.yaml'

/** Makes a real run of that shipped playbook report as a command does, unless an option asks for tasks or for a format. */
export function withBriefOutput(options: AppOptions, cwd: string): AppOptions {
  const { playbooks, output, verbosity, check, step, shard, on } = options
  if (playbooks.length !== 1 || output !== 'auto' || verbosity > 0 || check || step || shard || on)
    return options
  const isShipped =
    playbooks[0]!.endsWith(briefPlaybook) && playbookPath(playbooks[0]!, cwd) === shippedPath(briefPlaybook)
  return isShipped ? { ...options, isBrief: true, announcesPlan: true } : options
}
