import { createHash } from 'node:crypto'
import { appendFileSync, closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { dirname } from 'node:path'
import { makeDirectory } from '../../../secrets/make-directory.js'
import { ConnectError } from '../../transport.js'
import { typeOfKey } from '../keys/wire.js'
import { hashedName, type KnownHost, type KnownHostsCache } from './file.js'
import {
  authorities,
  type HostKeySettings,
  knownKeys,
  knownTypes,
  lookupName,
  verifyHostKey,
} from './verify.js'

/** Verifies one host's key against known_hosts. */
export interface HostKeyCheck {
  /** The host's key types in known_hosts. Negotiate these first, or the host may present a key that looks changed. */
  readonly knownTypes: readonly string[]
  /** Whether a certificate authority is trusted for this host. If so, request a host certificate. */
  readonly hasAuthority: boolean
  /** Verifies the key, and records a new one under accept-new. @returns undefined if the key is trusted */
  verify(key: Buffer): ConnectError | undefined
}

/** @throws ConnectError if known_hosts cannot be read */
export async function hostKeyCheck(settings: HostKeySettings, cache: KnownHostsCache): Promise<HostKeyCheck> {
  if (settings.hostKeyPolicy === 'off')
    return { knownTypes: [], hasAuthority: false, verify: () => undefined }
  const known = await knownKeys(settings, cache)
  const host = settings.hostKeyAlias ?? settings.address.toLowerCase()
  return {
    knownTypes: knownTypes(known),
    hasAuthority: authorities(known).length > 0,
    verify: (presentedKey) => {
      const verdict = verifyHostKey(presentedKey, known, host, Date.now())
      const { key, note } = verdict
      if (verdict.kind === 'known') return undefined
      if (verdict.kind === 'revoked') return revokedKeyError(settings, key, verdict.where)
      if (verdict.kind === 'changed') return changedKeyError(settings, key, verdict.entry, note)
      if (settings.hostKeyPolicy !== 'accept-new' && !isAccepted(settings, key))
        return unknownKeyError(settings, key, note)
      return record(settings, key, cache)
    },
  }
}

/** Formats a fingerprint as ssh and ssh-keygen do: `ssh-ed25519 SHA256:…`. */
export function fingerprint(key: Buffer): string {
  return `${typeOfKey(key)} SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`
}

const isAccepted = (settings: HostKeySettings, key: Buffer): boolean =>
  settings.mayAskForKey === true &&
  (settings.acceptedHostKeys ?? []).some(
    (accepted) => accepted.name === lookupName(settings) && accepted.fingerprint === fingerprint(key),
  )

/** @param note why a certificate was not accepted. Such a key is no question. */
function unknownKeyError(settings: HostKeySettings, key: Buffer, note?: string): ConnectError {
  const port = settings.port === 22 ? '' : `-p ${settings.port} `
  const file = settings.knownHostsFiles[0] ?? '~/.ssh/known_hosts'
  return new ConnectError(
    'host-key-unknown',
    `the host key of ${describeHost(settings)} is not known: ${fingerprint(key)}${noteSuffix(note)}`,
    `compare the fingerprint, then: ssh-keyscan ${port}${settings.address} >> ${file}; or run with --host-key-checking accept-new`,
    settings.mayAskForKey && note === undefined
      ? { host: describeHost(settings), name: lookupName(settings), fingerprint: fingerprint(key) }
      : undefined,
  )
}

function noteSuffix(note: string | undefined): string {
  return note === undefined ? '' : `; ${note}`
}

/** Creates the error for a changed key. A different key type counts as changed, because known types are negotiated first. */
function changedKeyError(
  settings: HostKeySettings,
  key: Buffer,
  { file, line, key: known }: KnownHost,
  note?: string,
): ConnectError {
  return new ConnectError(
    'host-key-changed',
    `the host key of ${describeHost(settings)} has changed: the host has ${fingerprint(key)}, but ${file}:${line} has ${fingerprint(known)}${noteSuffix(note)}`,
    `another machine may have taken its address; if the host was reinstalled, remove its old keys with ssh-keygen -f ${file} -R '${lookupName(settings)}', and add the new key`,
  )
}

function revokedKeyError(settings: HostKeySettings, key: Buffer, where: string): ConnectError {
  return new ConnectError(
    'host-key-revoked',
    `the host key of ${describeHost(settings)} is revoked by ${where}: ${fingerprint(key)}`,
    'give the host a new key',
  )
}

function describeHost({ name, address, port }: HostKeySettings): string {
  const at = port === 22 ? address : `${address} port ${port}`
  return name === address && port === 22 ? name : `${name} (${at})`
}

/** Appends a new key to the first known_hosts file in a single write. If that fails, the key is not trusted. */
function record(settings: HostKeySettings, key: Buffer, cache: KnownHostsCache): ConnectError | undefined {
  const name = lookupName(settings)
  const [file] = settings.knownHostsFiles
  try {
    if (!file || file.startsWith('/etc/')) throw new Error('the user has no known_hosts file')
    makeDirectory(dirname(file))
    const written = settings.hashKnownHosts ? hashedName(name) : name
    const line = `${written} ${typeOfKey(key)} ${key.toString('base64')}\n`
    appendFileSync(file, endsWithNewline(file) ? line : `\n${line}`, { mode: 0o600 })
    void cache.add({
      file,
      line: 0,
      revoked: false,
      authority: false,
      names: [name],
      keyType: typeOfKey(key),
      key: Buffer.from(key),
    })
    return undefined
  } catch (error) {
    return new ConnectError(
      'host-key-unknown',
      `the new host key of ${describeHost(settings)} cannot be recorded: ${(error as Error).message}`,
      'make the file writable, or add the key yourself',
    )
  }
}

/** Whether the file is empty or ends with a newline. */
function endsWithNewline(file: string): boolean {
  const descriptor = openSync(file, 'a+', 0o600)
  try {
    const { size } = fstatSync(descriptor)
    const last = Buffer.alloc(1)
    if (size > 0) readSync(descriptor, last, 0, 1, size - 1)
    return size === 0 || last[0] === 10
  } finally {
    closeSync(descriptor)
  }
}
