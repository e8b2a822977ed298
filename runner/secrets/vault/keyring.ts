import type { Secret } from '../secret.js'
import { decrypt } from './cipher.js'
import { readEnvelope } from './envelope.js'

export const passwordHint = 'give it with --vault-password-file FILE, --vault-id LABEL@FILE or -J'

/** A vault password with its vault ID label. */
export interface VaultKey {
  readonly id: string | undefined
  readonly password: Secret
}

/** Decrypted data: either a single secret value, or the values of a whole file. */
export interface Revealed {
  readonly values: readonly string[]
  readonly isFile: boolean
}

/** Decrypted content, and the key that decrypted it. */
export interface Unlocked {
  readonly content: Buffer
  readonly key: VaultKey
}

/** The vault passwords of a run. It also notifies a listener of each decrypted value, so that it can be masked. */
export class Keyring {
  readonly revealed: Revealed[] = []
  private listener: ((revealed: Revealed) => void) | undefined
  private readonly cache = new Map<string, Unlocked>()

  constructor(readonly keys: VaultKey[]) {}

  /**
   * Decrypts a text, trying the password with the matching label first and then all others.
   * @throws Error if no password decrypts it
   */
  unlock(text: string): Unlocked {
    const known = this.cache.get(text)
    if (known) return known
    const envelope = readEnvelope(text)
    const sorted = [...this.keys].sort((a, b) => Number(b.id === envelope.id) - Number(a.id === envelope.id))
    for (const key of sorted) {
      const content = decrypt(envelope, key.password.reveal())
      if (!content) continue
      this.cache.set(text, { content, key })
      return { content, key }
    }
    const label = envelope.id === undefined ? '' : ` with the label '${envelope.id}'`
    throw new Error(
      this.keys.length === 0
        ? `this text is encrypted${label}, but no vault password is given`
        : `none of the vault passwords decrypts this text${label}`,
    )
  }

  open(text: string): Buffer {
    return this.unlock(text).content
  }

  reveal(revealed: Revealed): void {
    this.revealed.push(revealed)
    this.listener?.(revealed)
  }

  /** Registers the listener for decrypted values, and replays those that were decrypted earlier. */
  onReveal(listener: (revealed: Revealed) => void): void {
    this.listener = listener
    for (const each of this.revealed) listener(each)
  }
}
