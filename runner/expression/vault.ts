import { isUtf8 } from 'node:buffer'
import { InputError } from '../errors.js'
import { createDecryption } from '../secrets/decryption.js'
import { decryptSops } from '../secrets/sops.js'
import { isVaulted } from '../secrets/vault/envelope.js'
import { passwordHint as hint, Keyring } from '../secrets/vault/keyring.js'
import { type SourceFile, withholdValues } from '../source.js'
import { decodeUtf8, type Files, withoutByteOrderMark } from '../syntax/files.js'
import type { Node, ScalarNode } from '../syntax/node.js'
import { parseYaml } from '../syntax/yaml.js'
import { type Compiled, EvaluationError } from './compiled.js'
import { isJinja, markJinja } from './language.js'

const keyrings = new WeakMap<SourceFile, Keyring>()

/** Wraps `files` so that vault files are decrypted when read, and `!vault` values when used. */
export function vaultedFiles(files: Files, keyring: Keyring): Files {
  const decryptedFiles = new WeakMap<SourceFile, SourceFile>()
  const open = (path: string, text: string): Buffer => openVault(path, text, keyring)
  const openSops = (file: SourceFile): SourceFile => {
    const plaintext = decryptedFiles.getOrInsertComputed(file, () =>
      decryptedSource(file.path, decryptSops(file), keyring),
    )
    if (isJinja(file)) markJinja(plaintext)
    return plaintext
  }
  /** The latest version of each path. A changed file is a new object, which inherits the language of the previous one. */
  const latest = new Map<string, SourceFile>()
  const readPlaintext = (path: string): SourceFile | undefined => {
    const file = files.read(path)
    if (!file) return undefined
    if (!isVaulted(file.text)) {
      keyrings.set(file, keyring)
      return file
    }
    return decryptedFiles.getOrInsertComputed(file, () =>
      decryptedSource(path, open(path, file.text), keyring),
    )
  }
  const read = (path: string): SourceFile | undefined => {
    const file = readPlaintext(path)
    const before = latest.get(path)
    if (!file || file === before) return file
    if (before && isJinja(before)) markJinja(file)
    latest.set(path, file)
    return file
  }
  return {
    ...files,
    read,
    openVaulted: open,
    openSops,
    decryption: createDecryption(keyring),
    adopt: (file) => void keyrings.set(file, keyring),
  }
}

/** Returns the vault passwords of the run that read this file. */
export const keyringFor = (file: SourceFile): Keyring => keyrings.get(file) ?? new Keyring([])

/** @throws InputError if no password decrypts the text */
export function openVault(path: string, text: string, keyring: Keyring): Buffer {
  try {
    return keyring.open(text)
  } catch (error) {
    throw new InputError([{ code: 'missing-file', message: `${path}: ${(error as Error).message}`, hint }])
  }
}

/** Wraps decrypted content in a source file and registers its values as secrets. @throws InputError if it is not UTF-8 */
export function decryptedSource(path: string, content: Buffer, keyring: Keyring): SourceFile {
  const text = withoutByteOrderMark(decodeUtf8(path, content))
  const file = withholdValues({ path, text })
  keyrings.set(file, keyring)
  const node = parseYaml(file, () => undefined)
  keyring.reveal({ values: node ? secretsOf(node) : [text], isFile: true })
  return file
}

/** Returns the strings and the long numbers in a value. Masking shorter numbers, such as ports, would garble all output. */
const secretsOf = (node: Node): string[] =>
  scalarsOf(node, 'vault')
    .filter((value) => typeof value === 'string' || /\d{6}/.test(String(value)))
    .map(String)

/** Returns all strings in a value, except those with the given tag. */
export const textsOf = (node: Node, except: ScalarNode['mark']): string[] =>
  scalarsOf(node, except).filter((value) => typeof value === 'string')

function scalarsOf(node: Node, except: ScalarNode['mark']): ScalarNode['value'][] {
  if (node.kind === 'scalar') return node.mark === except ? [] : [node.value]
  const inner = node.kind === 'sequence' ? node.items : node.entries.map(({ value }) => value)
  return inner.flatMap((each) => scalarsOf(each, except))
}

/** JSON has no tags: Ansible writes `{"__ansible_vault": "…"}` and `{"__ansible_unsafe": "…"}` instead. */
export function markedInJson(node: Node): ScalarNode | undefined {
  const only = node.kind === 'mapping' && node.entries.length === 1 ? node.entries[0] : undefined
  if (only?.value.kind !== 'scalar') return undefined
  const mark = (['vault', 'unsafe'] as const).find((name) => only.key === `__ansible_${name}`)
  return mark && { ...only.value, mark }
}

export function hasVaultTag(node: Node): boolean {
  if (node.kind === 'scalar') return node.mark === 'vault'
  return node.kind === 'sequence'
    ? node.items.some(hasVaultTag)
    : node.entries.some(({ value }) => hasVaultTag(value))
}

/** Compiles a value tagged `!vault` or `!unsafe`. */
export function compileMarked(node: ScalarNode): Compiled {
  if (node.mark === 'vault') return compileVaulted(node)
  const { value, span } = node
  return { names: new Set(), span, written: { __ansible_unsafe: value }, evaluate: () => value }
}

/** Compiles a `!vault` value. It is decrypted only when used, and is then registered as a secret. */
function compileVaulted({ value, span }: ScalarNode): Compiled {
  return {
    names: new Set(),
    span,
    written: { __ansible_vault: value },
    evaluate() {
      try {
        const keyring = keyringFor(span.file)
        const content = keyring.open(String(value))
        if (!isUtf8(content)) throw new Error('the decrypted value is not UTF-8 text')
        const text = content.toString('utf8')
        keyring.reveal({ values: [text], isFile: false })
        return text
      } catch (error) {
        throw new EvaluationError((error as Error).message, span, hint)
      }
    },
  }
}
