import { createHmac, randomBytes } from 'node:crypto'
import { readFile, stat } from 'node:fs/promises'
import { ConnectError } from '../../transport.js'
import { matchesList } from '../config/pattern.js'
import { publicBlob } from '../keys/key-files.js'
import { typeOfKey } from '../keys/wire.js'

/** One line of a known_hosts file (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT"). */
export interface KnownHost {
  readonly file: string
  readonly line: number
  readonly revoked: boolean
  /** Whether this is a `@cert-authority` line. Its key verifies host certificates, not plain host keys. */
  readonly authority: boolean
  /** Patterns, or one hashed name `|1|salt|hash`. */
  readonly names: readonly string[]
  readonly keyType: string
  readonly key: Buffer
}

/** Parses a known_hosts file. Comments, blank lines and malformed lines are skipped, as in OpenSSH. */
export function parseKnownHosts(text: string, file: string): KnownHost[] {
  return text.split('\n').flatMap((raw, index) => {
    const fields = raw.trim().split(/[ \t]+/)
    const marker = fields[0]?.startsWith('@') ? fields.shift() : undefined
    const [names, keyType, key] = fields
    if (!names || names.startsWith('#') || !keyType || !key) return []
    if (marker !== undefined && marker !== '@revoked' && marker !== '@cert-authority') return []
    const bytes = Buffer.from(key, 'base64')
    if (typeOfKey(bytes) !== keyType) return []
    return {
      file,
      line: index + 1,
      revoked: marker === '@revoked',
      authority: marker === '@cert-authority',
      names: names.split(','),
      keyType,
      key: bytes,
    }
  })
}

/** Returns a host's name in known_hosts format. OpenSSH includes the port only if it is not 22. */
export function knownHostName(address: string, port: number): string {
  const host = address.toLowerCase()
  return port === 22 ? host : `[${host}]:${port}`
}

/** Whether an entry applies to a name: at least one pattern matches and no negated pattern does. */
export function matchesHost(entry: KnownHost, name: string): boolean {
  const [first] = entry.names
  if (first?.startsWith('|1|')) return hashedMatch(first, name)
  return matchesList(
    entry.names.map((pattern) => pattern.toLowerCase()),
    name,
  )
}

/** Hashes a name as `|1|salt|hash`, as `ssh-keygen -H` and HashKnownHosts do. */
export function hashedName(name: string): string {
  const salt = randomBytes(20)
  return `|1|${salt.toString('base64')}|${createHmac('sha1', salt).update(name).digest('base64')}`
}

function hashedMatch(hashed: string, name: string): boolean {
  const [, , salt, hash] = hashed.split('|')
  if (!salt || !hash) return false
  return createHmac('sha1', Buffer.from(salt, 'base64')).update(name).digest('base64') === hash
}

/** Reads known_hosts files and caches them for the run. */
export interface KnownHostsCache {
  /**
   * Returns the entries that match a name, in file order.
   * @throws ConnectError 'host-key-unknown' if a file exists but cannot be read; no key is trusted in that case
   */
  linesFor(files: readonly string[], name: string): Promise<readonly KnownHost[]>
  /** Adds an entry that was appended to its file. */
  add(entry: KnownHost): Promise<void>
}

export function knownHostsCache(): KnownHostsCache {
  const files = new Map<string, Promise<IndexedLines>>()
  const load = (file: string): Promise<IndexedLines> =>
    files.getOrInsertComputed(file, () => readKnownHosts(file).then(buildIndex))
  return {
    linesFor: async (paths, name) =>
      (await Promise.all(paths.map(load))).flatMap((lines) => lines.lookup(name)),
    add: async (entry) => (await load(entry.file)).add(entry),
  }
}

/** The entries of one file, indexed by name. A lookup scans only the wildcard and hashed entries. */
interface IndexedLines {
  lookup(name: string): KnownHost[]
  add(entry: KnownHost): void
}

function buildIndex(entries: readonly KnownHost[]): IndexedLines {
  const lines: KnownHost[] = []
  const byName = new Map<string, number[]>()
  const patternEntries: number[] = []
  const add = (entry: KnownHost): void => {
    const index = lines.push(entry) - 1
    if (entry.names.some((name) => /^\||[*?!]/.test(name))) patternEntries.push(index)
    else
      for (const name of new Set(entry.names.map((each) => each.toLowerCase())))
        byName.getOrInsert(name, []).push(index)
  }
  for (const entry of entries) add(entry)
  return {
    add,
    lookup(name) {
      const matching = patternEntries.filter((index) => matchesHost(lines[index]!, name))
      return [...(byName.get(name) ?? []), ...matching].sort((a, b) => a - b).map((index) => lines[index]!)
    },
  }
}

/** The size limit of a known_hosts file, enough for about half a million hosts. */
const maxBytes = 50 * 1024 * 1024

async function readKnownHosts(file: string): Promise<KnownHost[]> {
  try {
    if ((await stat(file)).size > maxBytes)
      throw new ConnectError(
        'host-key-unknown',
        `${file} is larger than 50 MiB, so no host key can be verified`,
      )
    return parseKnownHosts(await readFile(file, 'utf8'), file)
  } catch (error) {
    if (error instanceof ConnectError) throw error
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return []
    throw new ConnectError(
      'host-key-unknown',
      `${file} cannot be read (${code}), so no host key can be verified`,
      'make it readable for the user who runs tsplay',
    )
  }
}

/**
 * Reads the public keys of a RevokedHostKeys file, one per line.
 * @throws ConnectError 'host-key-revoked' if the file is unreadable or a binary revocation list. As in OpenSSH, no key is
 * trusted if the list cannot be read.
 */
export async function revokedKeys(file: string): Promise<Buffer[]> {
  const data = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new ConnectError('host-key-revoked', `RevokedHostKeys ${file} cannot be read (${error.code})`)
  })
  if (data.toString('latin1', 0, 6) === 'SSHKRL')
    throw new ConnectError(
      'host-key-revoked',
      `RevokedHostKeys ${file} is a binary revocation list, which is not supported`,
      'use a file of public keys, one per line',
    )
  return data
    .toString('latin1')
    .split('\n')
    .flatMap((line) => publicBlob(Buffer.from(line, 'latin1')) ?? [])
}
