import { resolve } from 'node:path'
import type { Run } from '../../engine/context.js'
import { batchOf } from '../../engine/play/play.js'
import { connectionOf } from '../../engine/task/keywords.js'
import { taskScope } from '../../engine/variables/scope.js'
import { Interrupted, usage } from '../../errors.js'
import { EvaluationError } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import type { Play } from '../../playbook/plays.js'
import { createLoginFiles, type LoginFiles, unlockKey } from '../../transport/ssh/login-files.js'
import type { Settings } from '../../transport/ssh/settings.js'
import { ConnectError } from '../../transport/transport.js'
import { isBelow } from './bundle.js'

/**
 * Checks that the pods will have credentials for each host, and prompts for the passphrases of the keys.
 * @param hosts the hosts of each play
 * @param explicitPaths the paths that the user explicitly sends to the pods
 * @returns the non-secret files that the logins need
 * @throws InputError
 */
export async function checkLogins(
  run: Run,
  hosts: readonly (readonly string[])[],
  explicitPaths: readonly string[],
): Promise<string[]> {
  const logins = createLoginFiles()
  const dryRun = { ...run, effects: new ForbiddenEffects('volatile') }
  const keys = new Set<string>()
  const seen = new Set<string>()
  for (const [index, play] of run.plan.plays.entries())
    for (const host of hosts[index]!.filter((name) => !seen.has(name))) {
      seen.add(host)
      for (const settings of settingsOf(dryRun, play, host, logins))
        for (const key of keysOf(settings, explicitPaths)) keys.add(key)
    }
  for (const key of keys)
    await unlockKey(key, run.ask).catch((error: Error) => {
      throw run.stop.aborted ? new Interrupted() : usage(error.message)
    })
  return logins.publicFiles()
}

/** Returns a host's SSH settings, or an empty list if they cannot be evaluated yet. The pod then reports any error. */
function settingsOf(run: Run, play: Play, host: string, logins: LoginFiles): Settings[] {
  try {
    const scope = taskScope(run, batchOf(play), run.hosts.get(host)!)
    const { target } = connectionOf(host, scope, play.keywords, run.options.connection)
    if (target.connection === 'local')
      throw usage(`${host} is the controller, so its tasks would run in a pod`, `add --limit '!${host}'`)
    return logins.settingsOf(target)
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof ConnectError) return []
    throw error
  }
}

function keysOf(
  { name, identities, password, hostKeyPolicy }: Settings,
  explicitPaths: readonly string[],
): string[] {
  if (hostKeyPolicy === 'accept-new')
    throw usage(
      `${name} would be accepted with any new host key, and pods cannot save the keys that they see`,
      'add the host keys to known_hosts first, and leave out accept-new',
    )
  const files = identities.map(({ file }) => file)
  const keys = files.filter((file) => explicitPaths.some((path) => isBelow(resolve(file), path)))
  if (keys.length > 0 || password) return keys
  throw usage(
    `the pods would have no key for ${name}: keys are sent to a cluster only if you name them`,
    files.length > 0 ? `add --send ${files[0]}` : 'add --private-key FILE, or --ask-pass',
  )
}
