import { isUtf8 } from 'node:buffer'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { InputError } from '../errors.js'
import type { Decryption } from '../source.js'
import { decryptSops } from './sops.js'
import { isVaulted } from './vault/envelope.js'
import { type Keyring, passwordHint } from './vault/keyring.js'

/** sops reads a copy of the ciphertext, because the text may be a download. */
function openSops(name: string, text: string): Buffer {
  const directory = mkdtempSync(join(tmpdir(), 'tsplay-sops-'))
  try {
    const copy = join(directory, 'encrypted')
    writeFileSync(copy, text)
    return decryptSops({ path: name, text }, undefined, copy)
  } catch (error) {
    const first = error instanceof InputError && error.diagnostics[0]
    throw first ? new Error(`${first.message}\n${first.hint}`) : error
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

function openVault(name: string, text: string, keyring: Keyring): Buffer {
  try {
    return keyring.open(text)
  } catch (error) {
    throw new Error(`${name}: ${(error as Error).message}: ${passwordHint}`)
  }
}

export function createDecryption(keyring: Keyring): Decryption {
  /** A plan and its run decrypt a text once, because sops may ask for a passphrase or a hardware key. */
  const opened = new Map<string, Buffer>()
  const ofModules = new WeakSet<object>()
  return {
    open(name, text) {
      const content = opened.getOrInsertComputed(text, () =>
        isVaulted(text) ? openVault(name, text, keyring) : openSops(name, text),
      )
      if (!isUtf8(content)) throw new Error(`${name}: the decrypted content is not UTF-8 text`)
      return new TextDecoder().decode(content)
    },
    mask(revealed) {
      ofModules.add(revealed)
      keyring.reveal(revealed)
    },
    variables: () => keyring.revealed.flatMap((each) => (ofModules.has(each) ? [] : each.values)),
  }
}
