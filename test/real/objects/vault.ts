import { encrypt } from '../../../runner/secrets/vault/cipher.js'
import { writeEnvelope } from '../../../runner/secrets/vault/envelope.js'

export const vaultPassword = 'open sesame'

export const vaulted = (text: string): string =>
  writeEnvelope(encrypt(Buffer.from(text), vaultPassword, undefined))

/** Returns a `!vault` value that fits at any place of a YAML text. */
export const vaultValue = (text: string): string => `!vault ${JSON.stringify(vaulted(text))}`
