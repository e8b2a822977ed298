import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { keysOfFiles, readKeyring, type VaultSources } from '../../app/options/vault-keys.js'
import { type Diagnostic, InputError, usage } from '../../errors.js'
import { vaultedFiles } from '../../expression/vault.js'
import { loadInventory } from '../../inventory/index.js'
import type { Inventory } from '../../inventory/inventory.js'
import { createPython, type Python } from '../../python/index.js'
import type { Redactor } from '../../secrets/redact.js'
import { Keyring } from '../../secrets/vault/keyring.js'
import { diskFiles, type Files } from '../../syntax/files.js'
import type { Ask } from '../../transport/transport.js'
import { namesOnly } from '../../vars/load.js'

/** The process environment of a subcommand. */
export interface CommandContext {
  readonly stdout: { write(text: string): unknown }
  readonly stderr: { write(text: string): unknown }
  readonly cwd: string
  readonly ask?: Ask
}

/** Loads inventories and prints warnings to stderr. @throws InputError with all errors */
export function readInventories(
  sources: readonly string[],
  { stderr, cwd }: Pick<CommandContext, 'stderr' | 'cwd'>,
  files: Files = namesOnly(createVaultFiles(cwd)),
): Inventory {
  const settings = readAnsibleSettings(process.env, cwd)
  const found: Diagnostic[] = []
  const inventory = loadInventory({
    sources: inventorySources(sources, cwd),
    ignored: settings.ignoredInventories,
    precedence: settings.precedence,
    files,
    report: (one) => found.push(one),
    plugins: pythonFor(files, cwd).inventory,
  })
  reportDiagnostics(found, { stderr })
  return inventory
}

/** Returns the given inventories, or else that of Ansible's settings. @throws InputError if there is none */
export function inventorySources(given: readonly string[], cwd: string): readonly string[] {
  if (given.length > 0) return given
  const sources = [readAnsibleSettings(process.env, cwd).options.inventory ?? []].flat().map(String)
  if (sources.length === 0) throw usage('no inventory given', '-i inventory.yaml')
  return sources
}

/** Creates the Python helper for a subcommand. Its process starts on demand and exits with the command. */
export const pythonFor = (files: Files, cwd: string): Python =>
  createPython({ ...readAnsibleSettings(process.env, cwd), cwd, files })

/** Returns the file system, which decrypts vaulted files using the passwords available from files. */
const createVaultFiles = (cwd: string): Files =>
  vaultedFiles(diskFiles(), new Keyring(keysOfFiles(readAnsibleSettings(process.env, cwd).options)))

/** Like `createVaultFiles`, with the passwords of the command line. Only these are asked for. `redactor` gets the decrypted values. */
export async function openVaultFiles(
  given: VaultSources,
  { cwd, ask }: CommandContext,
  redactor?: Redactor,
): Promise<Files> {
  const sources = { ...readAnsibleSettings(process.env, cwd).options, ...given }
  const mustAsk = given['ask-vault-password'] || given['vault-id']?.some((id) => /(^|@)prompt$/.test(id))
  const keyring = mustAsk && ask ? await readKeyring(sources, ask) : new Keyring(keysOfFiles(sources))
  keyring.onReveal(({ values }) => redactor?.add(values))
  return vaultedFiles(diskFiles(), keyring)
}

/** Prints warnings to stderr. @throws InputError with all diagnostics if any of them is an error */
export function reportDiagnostics(
  found: readonly Diagnostic[],
  { stderr }: Pick<CommandContext, 'stderr'>,
): void {
  if (found.some(({ severity }) => severity !== 'warning')) throw new InputError(found)
  if (found.length > 0) stderr.write(`${new InputError(found).message}\n`)
}
