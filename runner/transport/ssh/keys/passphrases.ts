import type { KeyObject } from 'node:crypto'
import type { Ask } from '../../transport.js'
import { decryptKey, type ParseKey } from './key-files.js'

/** Unlocks encrypted keys. The user is prompted at most once per key and run, even if the passphrase is wrong. */
export interface Passphrases {
  /** Returns an error message if prompting is not possible. */
  promptProblem(file: string): string | undefined
  /** @throws Error if the key cannot be unlocked; later calls throw the same error */
  unlock(file: string, data: Buffer): Promise<KeyObject>
}

export function passphrases(ask: Ask | undefined, parseKey: ParseKey): Passphrases {
  const unlocked = new Map<string, Promise<KeyObject>>()
  let promptQueue: Promise<unknown> = Promise.resolve()
  const unlock = async (file: string, data: Buffer): Promise<KeyObject> => {
    const passphrase = await ask!(`Passphrase of ${file}`, { private: true }).catch((error: Error) => {
      throw new Error(`${encryptedKeyMessage(file)} (${error.message})`)
    })
    const key = decryptKey(data, passphrase, parseKey)
    if (!key) throw new Error(`wrong passphrase for the key file ${file}`)
    return key
  }
  return {
    promptProblem: (file) => (ask ? undefined : encryptedKeyMessage(file)),
    unlock(file, data) {
      const known = unlocked.get(file)
      if (known) return known
      // Prompt sequentially, because concurrent prompts on one terminal would be ambiguous.
      const key = promptQueue.then(() => unlock(file, data))
      promptQueue = key.catch(() => undefined)
      unlocked.set(file, key)
      return key
    },
  }
}

function encryptedKeyMessage(file: string): string {
  return `the key file ${file} is encrypted: add it to an agent with ssh-add`
}
