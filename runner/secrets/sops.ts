import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { InputError } from '../errors.js'

/** The sops timeout. It is long enough to type a passphrase or touch a hardware key. */
const timeoutSeconds = 120

export const isSopsValue = (value: unknown): boolean =>
  typeof value === 'string' && value.startsWith('ENC[AES256_GCM,data:')

interface Text {
  readonly path: string
  readonly text: string
}

/** Detects the format of a sops-encrypted file from its metadata. Returns undefined for any other file. */
export function sopsFormat({ path, text }: Text): 'yaml' | 'json' | 'ini' | 'dotenv' | 'binary' | undefined {
  if (!text.includes('ENC[AES256_GCM,')) return undefined
  if (/^["']?sops["']?:/m.test(text)) return 'yaml'
  if (/^\[sops\]/m.test(text)) return 'ini'
  if (/^sops_mac=/m.test(text)) return 'dotenv'
  try {
    const keys = Object.keys(JSON.parse(text))
    if (!keys.includes('sops')) return undefined
    return keys.join() === 'data,sops' && !path.endsWith('.json') ? 'binary' : 'json'
  } catch {
    return undefined
  }
}

/** Whether a file must be decrypted before use. A SopsSecret need not be, as an operator decrypts it in the cluster. */
export const needsSops = (file: Text): boolean =>
  sopsFormat(file) !== undefined && !/^kind: SopsSecret$/m.test(file.text)

/**
 * Decrypts a file with the user's `sops`, which finds the keys itself.
 * @param storedAt the file that has the text
 * @throws InputError with the cause
 */
export function decryptSops(file: Text, outputType?: string, storedAt = file.path): Buffer {
  const type = sopsFormat(file) ?? 'yaml'
  const { error, status, stdout, stderr } = spawnSync(
    'sops',
    ['--decrypt', '--input-type', type, '--output-type', outputType ?? type, resolve(storedAt)],
    { stdio: ['ignore', 'pipe', 'pipe'], timeout: timeoutSeconds * 1000, maxBuffer: 50 * 1024 * 1024 },
  )
  if (!error && status === 0) return stdout
  const causes: Readonly<Record<string, string>> = {
    ENOENT: 'the program sops is not in PATH',
    ETIMEDOUT: `sops did not finish in ${timeoutSeconds} seconds`,
  }
  const cause = error
    ? (causes[(error as NodeJS.ErrnoException).code ?? ''] ?? error.message)
    : String(stderr).trim()
  const message = `${file.path} cannot be decrypted with sops: ${cause}`
  throw new InputError([
    { code: 'missing-file', message, hint: `sops --decrypt ${file.path} must work on the controller` },
  ])
}
