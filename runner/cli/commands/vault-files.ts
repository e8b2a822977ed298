import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { lstatSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { InputError, usage } from '../../errors.js'
import { exitCodes } from '../../exit-codes.js'
import { replaceFile } from '../../replace-file.js'
import { encrypt } from '../../secrets/vault/cipher.js'
import { isVaulted, readEnvelope, writeEnvelope } from '../../secrets/vault/envelope.js'
import type { Keyring, Unlocked, VaultKey } from '../../secrets/vault/keyring.js'

export const encryptContent = (content: Buffer, { id, password }: VaultKey): string =>
  writeEnvelope(encrypt(content, password.reveal(), id))

function read(path: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw usage(`${path} cannot be read (${(error as NodeJS.ErrnoException).code})`, '')
  }
}

/** Decrypts a vault file. Returns its content, the matching password and the file's vault ID. */
export function openFile(path: string, keyring: Keyring): Unlocked {
  const text = read(path).toString('utf8')
  if (!isVaulted(text)) throw usage(`${path} is not encrypted`, '')
  try {
    const { content, key } = keyring.unlock(text)
    return { content, key: { ...key, id: readEnvelope(text).id } }
  } catch (error) {
    throw new InputError([{ code: 'missing-file', message: `${path}: ${(error as Error).message}` }])
  }
}

export function encryptFiles(paths: readonly string[], key: VaultKey): void {
  const files = paths.map((path) => ({ path, content: read(path) }))
  for (const { path, content } of files)
    if (isVaulted(content.toString('utf8', 0, 64)))
      throw usage(`${path} is encrypted already`, 'rekey changes its password')
  for (const { path, content } of files) replaceFile(path, encryptContent(content, key))
}

export async function createFile(path: string, key: VaultKey): Promise<void> {
  if (lstatSync(path, { throwIfNoEntry: false })) throw usage(`${path} exists`, 'use tsplay vault edit')
  replaceFile(path, encryptContent(await editContent(path, Buffer.alloc(0)), key))
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const

/** Opens the plain text in the user's editor. The private temporary directory is always deleted, even after a signal. */
export async function editContent(path: string, content: Buffer): Promise<Buffer> {
  const stop = new AbortController()
  const interrupt = (): void => stop.abort()
  for (const signal of signals) process.on(signal, interrupt)
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-vault-'))
  try {
    const copy = join(folder, basename(path))
    writeFileSync(copy, content, { mode: 0o600 })
    const editor = process.env.EDITOR || process.env.VISUAL || 'vi'
    const child = spawn('/bin/sh', ['-c', `exec env ${editor} "$1"`, 'sh', copy], {
      stdio: 'inherit',
      signal: stop.signal,
    })
    const [status, signal] = await once(child, 'exit').catch(() => [])
    if (stop.signal.aborted || signal === 'SIGINT')
      throw new InputError(
        [{ code: 'option', message: `interrupted: ${path} was not changed` }],
        exitCodes.interrupted,
      )
    if (status !== 0) throw usage(`${editor} failed: ${path} was not changed`, 'set EDITOR to your editor')
    return read(copy)
  } finally {
    rmSync(folder, { recursive: true, force: true })
    for (const signal of signals) process.off(signal, interrupt)
  }
}
