import { execFileSync } from 'node:child_process'
import { accessSync, constants, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, resolve } from 'node:path'
import { InputError, Interrupted, usage } from '../../errors.js'
import { Secret } from '../../secrets/secret.js'
import { Keyring, type VaultKey } from '../../secrets/vault/keyring.js'
import type { Ask } from '../../transport/transport.js'

/** The vault password options, which match those of ansible-playbook. */
export const vaultOptions = {
  'ask-vault-password': {
    type: 'boolean',
    short: 'J',
    alias: 'ask-vault-pass',
    help: 'ask for the vault password',
  },
  'vault-password-file': {
    type: 'string',
    alias: 'vault-pass-file',
    multiple: true,
    value: 'FILE',
    help: 'read the vault password from a file or from the output of a program',
  },
  'vault-id': {
    type: 'string',
    multiple: true,
    value: 'LABEL@SOURCE',
    help: 'a vault password with its label; the source is a file, a program or prompt',
  },
} as const

export interface VaultSources {
  readonly 'ask-vault-password'?: boolean | undefined
  readonly 'vault-password-file'?: readonly string[] | undefined
  readonly 'vault-id'?: readonly string[] | undefined
  /** The sources from ansible.cfg. An unreadable one is skipped if another password is available. */
  readonly optional?: readonly string[] | undefined
}

/**
 * Reads the vault passwords from the command line's sources, or else from ANSIBLE_VAULT_PASSWORD_FILE.
 * @throws InputError if a source provides no password
 */
export async function readKeyring(
  sources: VaultSources,
  ask: Ask,
  warn?: (text: string) => void,
): Promise<Keyring> {
  const keys = keysOfFiles(sources, warn)
  for (const { id, source } of sourcesOf(sources))
    if (source === 'prompt') keys.push({ id, password: await promptPassword(id, ask) })
  if (sources['ask-vault-password'])
    keys.push({ id: undefined, password: await promptPassword(undefined, ask) })
  return new Keyring(keys)
}

/** Reads the passwords for encryption, from explicit sources only. A typed password must be confirmed. @throws InputError */
export async function readNewKeys(sources: VaultSources, ask: Ask): Promise<VaultKey[]> {
  const askAndConfirm: Ask = async (question, options) => {
    const name = question.replace('Vault', 'vault')
    const answer = await ask(`New ${name}`, options)
    if (answer.trim() === '') throw usage('the vault password is empty', 'nothing was changed')
    if (answer !== (await ask(`Confirm new ${name}`, options)))
      throw usage('the passwords do not match', 'nothing was changed')
    return answer
  }
  return (
    await readKeyring(
      { ...sources, 'vault-password-file': sources['vault-password-file'] ?? [] },
      askAndConfirm,
    )
  ).keys
}

function sourcesOf(sources: VaultSources): { readonly id: string | undefined; readonly source: string }[] {
  return (sources['vault-id'] ?? []).map((written) => {
    const [, label, source = written] = /^([^@]*)@(.*)$/s.exec(written) ?? []
    return { id: label || undefined, source }
  })
}

/** Reads the passwords that come from files and programs, without prompting. @throws InputError */
export function keysOfFiles(sources: VaultSources, warn?: (text: string) => void): VaultKey[] {
  const fileSources = sourcesOf(sources).filter(({ source }) => source !== 'prompt')
  const envFile = process.env.ANSIBLE_VAULT_PASSWORD_FILE
  const files = sources['vault-password-file'] ?? (fileSources.length === 0 && envFile ? [envFile] : [])
  const skipped: InputError[] = []
  const keys = [...fileSources, ...[...new Set(files)].map((source) => ({ id: undefined, source }))].flatMap(
    ({ id, source }) => {
      try {
        return [{ id, password: fromFile(source, id) }]
      } catch (error) {
        if (!sources.optional?.some((written) => written.endsWith(source))) throw error
        skipped.push(error as InputError)
        return []
      }
    },
  )
  if (skipped[0] && keys.length === 0 && !sources['ask-vault-password']) throw skipped[0]
  for (const { diagnostics } of skipped) warn?.(diagnostics[0]!.message)
  return keys
}

async function promptPassword(id: string | undefined, ask: Ask): Promise<Secret> {
  const question = id === undefined ? 'Vault password' : `Vault password (${id})`
  const answer = await ask(question, { private: true }).catch((error: Error) => {
    if (error instanceof Interrupted || error instanceof InputError) throw error
    throw usage(`the vault password: ${error.message}`, 'without a terminal, use --vault-password-file FILE')
  })
  return new Secret(answer)
}

/** Reads a password from a file or a program's stdout. As in Ansible, a program named `…-client` receives the vault ID. */
function fromFile(givenPath: string, id: string | undefined): Secret {
  const path = expanded(givenPath)
  try {
    const args = /-client(?:\.\w+)?$/.test(basename(path)) && id !== undefined ? ['--vault-id', id] : []
    const text = isProgram(path)
      ? execFileSync(path, args, { encoding: 'utf8', stdio: ['inherit', 'pipe', 'inherit'], timeout: 60_000 })
      : readFileSync(path, 'utf8')
    if (text.trim() === '') throw new Error('it contains no password')
    return new Secret(text.trim())
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw usage(
      `the vault password file ${givenPath} cannot be used: ${code === 'ENOENT' ? 'it does not exist' : message}`,
      '',
    )
  }
}

/** Makes the path absolute, so that a program is not looked up in PATH. */
const expanded = (path: string): string => resolve(path.replace(/^~(?=\/)/, homedir()))

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}
