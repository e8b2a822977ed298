import { commandText, optionText } from 'tsplay/kit'
import { hasChange, type Release } from '../../cluster/releases.js'

/** The first releases that can enable encryption in a cluster created without it. */
const lateEnableSince: readonly Release[] = ['v1.33.7+k3s3', 'v1.34.3+k3s3', 'v1.35.0+k3s3']

export const lateEnableVersions = `${lateEnableSince.join(', ')} and later`

/** The first releases with `rotate-keys`, which rotates the key in one command. */
const rotateKeysSince: readonly Release[] = ['v1.30.5+k3s1', 'v1.31.1+k3s1']

export const canEnableLater = (release: Release): boolean => hasChange(release, lateEnableSince)

export const hasRotateKeys = (release: Release): boolean => hasChange(release, rotateKeysSince)

/** The encryption configuration of a server: missing, disabled, or with an active key. */
export type EncryptionState = 'none' | 'off' | 'on'

interface EncryptionToggle {
  /** Whether the running servers have `secrets-encryption`. */
  readonly running: boolean
  /** Whether the inventory sets it. */
  readonly wanted: boolean
  readonly state: EncryptionState
  readonly release: Release | null
}

/** Returns the reason why changing `secrets-encryption` would make Secrets unreadable, or undefined if the change is safe. */
export function switchProblem({ running, wanted, state, release }: EncryptionToggle): string | undefined {
  if (!running && wanted && state === 'none') return enableProblem(release)
  if (running && !wanted && state === 'on')
    return (
      'Secrets are encrypted in the datastore, and without secrets-encryption the servers cannot read them: ' +
      'keep secrets-encryption: true in server_config_yaml'
    )
  return undefined
}

/** Returns the error for setting `secrets-encryption` on servers that run without it. */
function enableProblem(release: Release | null): string {
  const reason =
    'the servers run without secrets-encryption. If only this setting changed, each server would create its own key, and ' +
    'Secrets could no longer be read'
  if (release !== null && canEnableLater(release))
    return `${reason}. Run ${commandText('secrets-encryption', { enable: true })}, which turns it on in all servers`
  return (
    `${reason}. ${release ?? 'This version'} cannot turn it on later; ${lateEnableVersions} can. ` +
    `Remove secrets-encryption from server_config_yaml, upgrade, then run ${commandText('secrets-encryption', { enable: true })}`
  )
}

/** The parsed output of `k3s secrets-encrypt status`. */
export interface EncryptionStatus {
  readonly on: boolean
  /** Whether the servers have an encryption config, even one without a key. */
  readonly configured: boolean
  readonly hasKeys: boolean
}

export function parseEncryptionStatus(output: string): EncryptionStatus {
  return {
    on: /^Encryption Status: Enabled/m.test(output),
    configured: !output.includes('no configuration file found'),
    hasKeys: /AES-CBC|XSalsa20/.test(output),
  }
}

/** A command on one server, after which all servers restart, one at a time. */
export interface EncryptionStep {
  readonly command: readonly string[]
  /** The k3s rotation stages in which this step can start. */
  readonly from: readonly string[]
  /** Whether the step also applies the inventory's configuration to the servers. */
  readonly configure: boolean
}

export interface EncryptionRequest {
  readonly status: EncryptionStatus
  readonly release: Release
  readonly enable: boolean
  readonly rotate: boolean
  /** Whether an earlier run was interrupted while enabling encryption. */
  readonly interrupted: boolean
  /** Whether the inventory sets `secrets-encryption`. */
  readonly wanted: boolean
}

const idleStages = ['start', 'reencrypt_finished']
const step = (command: string[], from = idleStages, configure = false): EncryptionStep => ({
  command,
  from,
  configure,
})

/** Returns the steps for a request, or the reason why it is impossible. See https://docs.k3s.io/cli/secrets-encrypt */
export function planEncryption(
  request: EncryptionRequest,
): { steps: EncryptionStep[] } | { problem: string } {
  const { status, release, enable, rotate, interrupted, wanted } = request
  if (enable && rotate)
    return { problem: 'enable and rotate cannot be used together: enable also creates a new key' }
  const newKey = hasRotateKeys(release)
    ? [step(['rotate-keys'])]
    : [step(['prepare']), step(['rotate'], ['prepare']), step(['reencrypt'], ['rotate'])]
  if (rotate && interrupted)
    return {
      problem: `an earlier run was interrupted while it turned encryption on: finish it first, with ${optionText('enable')}`,
    }
  if (rotate && !status.on)
    return {
      problem: `Secrets are not encrypted, so there is no key to change: ${optionText('enable')} turns encryption on`,
    }
  if (rotate) return { steps: newKey }
  if (!enable || (status.on && !interrupted)) return { steps: [] }
  if (status.hasKeys)
    return {
      steps: [
        step(['enable']),
        ...(hasRotateKeys(release) ? newKey : [step(['reencrypt', '--force', '--skip'])]),
      ],
    }
  if (!canEnableLater(release))
    return {
      problem: `the servers were started without secrets-encryption, and ${release} cannot turn it on later; ${lateEnableVersions} can: upgrade first`,
    }
  if (!wanted)
    return {
      problem:
        'the servers were started without secrets-encryption, and need it from now on: add secrets-encryption: true to server_config_yaml in the inventory, then run this again',
    }
  return { steps: [step(['enable'], idleStages, true), ...newKey] }
}
