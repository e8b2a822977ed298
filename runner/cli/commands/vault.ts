import { resolve } from 'node:path'
import { buffer as readAll } from 'node:stream/consumers'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { readKeyring, readNewKeys } from '../../app/options/vault-keys.js'
import { usage } from '../../errors.js'
import { exitCodes } from '../../exit-codes.js'
import { replaceFile } from '../../replace-file.js'
import type { Keyring, VaultKey } from '../../secrets/vault/keyring.js'
import type { Ask } from '../../transport/transport.js'
import { parseArguments } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import { commandHelp } from '../help.js'
import type { CommandContext } from './options.js'
import { createFile, editContent, encryptContent, encryptFiles, openFile } from './vault-files.js'

type Verb = 'encrypt' | 'decrypt' | 'view' | 'edit' | 'create' | 'rekey' | 'encrypt-string'
const verbs: readonly Verb[] = ['encrypt', 'decrypt', 'view', 'edit', 'create', 'rekey', 'encrypt-string']

type Values = Partial<ReturnType<typeof parseArguments<typeof commandOptions.vault>>['values']>

const verbsOfOptions: Readonly<Record<string, readonly Verb[]>> = {
  'new-vault-password-file': ['rekey'],
  'new-vault-id': ['rekey'],
  name: ['encrypt-string'],
}

/** Implements `tsplay vault`. @throws InputError for invalid input; the remaining files are then left unchanged */
export async function vaultCommand(
  argv: readonly string[],
  { stdout, cwd, ask }: CommandContext & { readonly ask: Ask },
): Promise<number> {
  const { values, positionals } = parseArguments('tsplay vault', argv, commandOptions.vault)
  const [verbArgument, ...others] = positionals
  const verb = verbs.find((each) => each === verbArgument?.replace('_', '-'))
  if (!verb) {
    stdout.write(commandHelp('vault'))
    return exitCodes.badInput
  }
  if (verb !== 'encrypt-string' && others.length === 0)
    throw usage('no file given', `tsplay vault ${verb} FILE`)
  for (const [option, validVerbs] of Object.entries(verbsOfOptions))
    if (option in values && !validVerbs.includes(verb))
      throw usage(`--${option} has no effect on ${verb}`, `it is an option of ${validVerbs.join(', ')}`)
  const settings: Values = readAnsibleSettings(process.env, cwd).options
  const sources = [values, settings].find(hasPassword) ?? { 'ask-vault-password': true }
  const label = values['encrypt-vault-id']
  const paths = others.map((name) => resolve(cwd, name))
  if (verb === 'encrypt' || verb === 'create' || verb === 'encrypt-string') {
    const key = chooseKey(
      await readNewKeys(sources, ask),
      label ?? (sources === settings ? settings['encrypt-vault-id'] : undefined),
    )
    if (verb === 'encrypt') encryptFiles(paths, key)
    else if (verb === 'create') for (const path of paths) await createFile(path, key)
    else {
      const texts =
        others.length > 0 ? others.map((text) => Buffer.from(text)) : [await readAll(process.stdin)]
      for (const [index, text] of texts.entries())
        stdout.write(encryptedString(text, values.name?.[index], key))
    }
    return exitCodes.ok
  }
  const keyring = await readKeyring(sources, ask)
  // Decrypt all files first, so that a wrong password for one of them cannot leave the operation half done.
  const opened = paths.map((path) => ({ path, ...openFile(path, keyring) }))
  const newKey =
    verb === 'rekey' ? await readNewKey(values, keyring, ask) : label && chooseKey(keyring.keys, label)
  for (const { path, content, key } of opened) {
    if (verb === 'view') stdout.write(content.toString('utf8'))
    else if (verb === 'decrypt') replaceFile(path, content)
    else {
      const after = verb === 'edit' ? await editContent(path, content) : content
      if (newKey || !after.equals(content)) replaceFile(path, encryptContent(after, newKey || key))
    }
  }
  return exitCodes.ok
}

const hasPassword = (values: Values): boolean =>
  Boolean(values['ask-vault-password'] || values['vault-id'] || values['vault-password-file'])

function chooseKey(keys: readonly VaultKey[], label: string | undefined): VaultKey {
  const labels = keys.map(({ id }) => id ?? 'default')
  if (label === undefined && keys.length > 1)
    throw usage(
      `several vault passwords are given: ${labels.join(', ')}`,
      'choose one with --encrypt-vault-id LABEL',
    )
  const found = keys[label === undefined ? 0 : labels.indexOf(label)]
  if (!found) throw usage(`no vault password has the label '${label}'`, 'give it with --vault-id LABEL@FILE')
  return found
}

async function readNewKey(values: Values, { keys }: Keyring, ask: Ask): Promise<VaultKey> {
  const { 'new-vault-id': id, 'new-vault-password-file': file, 'encrypt-vault-id': label } = values
  const hasKeySource = id !== undefined || file !== undefined
  if (!hasKeySource && label !== undefined) return chooseKey(keys, label)
  const sources = {
    'vault-id': id === undefined ? [] : [id],
    'vault-password-file': file === undefined ? [] : [file],
    'ask-vault-password': !hasKeySource,
  }
  return chooseKey(await readNewKeys(sources, ask), label)
}

function encryptedString(text: Buffer, name: string | undefined, key: VaultKey): string {
  const lines = encryptContent(text, key).trimEnd().split('\n')
  const indented = lines.map((line) => `          ${line}\n`).join('')
  return `${name === undefined ? '' : `${name}: `}!vault |\n${indented}`
}
