import { readFile } from 'node:fs/promises'
import { text } from 'node:stream/consumers'
import { Interrupted, usage } from '../errors.js'
import { Secret } from '../secrets/secret.js'
import { withoutByteOrderMark } from '../syntax/files.js'
import type { Ask } from '../transport/transport.js'
import type { AppOptions } from './options/options.js'

/** The passwords from the command line. Inventory variables override them. */
export interface Passwords {
  readonly connection: Secret | undefined
  readonly become: Secret | undefined
}

type PasswordOptions = Pick<
  AppOptions,
  'askPass' | 'connectionPasswordFile' | 'askBecomePass' | 'becomePasswordFile'
>

/**
 * Prompts for the passwords or reads them from files, once, before any host is contacted. As in Ansible, an empty answer
 * for the become password reuses the SSH password.
 * @throws InputError if there is no terminal or a file cannot be read
 */
export async function readPasswords(options: PasswordOptions, ask: Ask): Promise<Passwords> {
  const connection = options.askPass
    ? await promptPassword('--ask-pass', 'SSH password', '--connection-password-file', ask)
    : await fromFile('--connection-password-file', options.connectionPasswordFile)
  if (!options.askBecomePass)
    return { connection, become: await fromFile('--become-password-file', options.becomePasswordFile) }
  const question = options.askPass ? 'BECOME password [the SSH password]' : 'BECOME password'
  const become = await promptPassword('--ask-become-pass', question, '--become-password-file', ask)
  return { connection, become: become.reveal() === '' && connection ? connection : become }
}

async function promptPassword(option: string, question: string, file: string, ask: Ask): Promise<Secret> {
  const answer = await ask(question, { private: true }).catch((error: Error) => {
    if (error instanceof Interrupted) throw error
    throw usage(`${option}: ${error.message}`, `without a terminal, use ${file} FILE`)
  })
  return new Secret(answer)
}

/** Reads a password from the first line of a file, or of stdin for `-`. */
async function fromFile(option: string, path: string | undefined): Promise<Secret | undefined> {
  if (path === undefined) return undefined
  const content = await (path === '-' ? text(process.stdin) : readFile(path, 'utf8')).catch(
    ({ code }: NodeJS.ErrnoException) => {
      throw usage(
        `${option}: ${path} cannot be read (${code})`,
        'the first line of this file must be the password',
      )
    },
  )
  const line = withoutByteOrderMark(content).split(/\r?\n/)[0]!
  if (line === '') throw usage(`${option}: the first line of ${path} is empty`)
  return new Secret(line)
}
