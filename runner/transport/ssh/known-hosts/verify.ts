import { certificateProblem, isCertificate, parseCertificate } from '../keys/certificate.js'
import { typeOfKey } from '../keys/wire.js'
import type { Settings } from '../settings.js'
import { type KnownHost, type KnownHostsCache, knownHostName, revokedKeys } from './file.js'

/** The settings that host key verification needs. */
export type HostKeySettings = Pick<
  Settings,
  | 'name'
  | 'address'
  | 'port'
  | 'hostKeyAlias'
  | 'hostKeyPolicy'
  | 'mayAskForKey'
  | 'acceptedHostKeys'
  | 'knownHostsFiles'
  | 'globalKnownHostsFiles'
  | 'hashKnownHosts'
  | 'revokedHostKeys'
>

/** The known_hosts entries and the revoked keys that apply to one host. */
export interface KnownKeys {
  /** The entries for the host's name, which includes the port if it is not 22. */
  readonly exact: readonly KnownHost[]
  /** The entries for the name without the port. As in OpenSSH, they are accepted for any port. */
  readonly portless: readonly KnownHost[]
  readonly revocationList: { readonly file: string; readonly keys: readonly Buffer[] } | undefined
}

/** @throws ConnectError if a file cannot be read */
export async function knownKeys(settings: HostKeySettings, cache: KnownHostsCache): Promise<KnownKeys> {
  const files = [...settings.knownHostsFiles, ...settings.globalKnownHostsFiles]
  const { revokedHostKeys: file } = settings
  const name = lookupName(settings)
  const hasPort = settings.hostKeyAlias === undefined && name.startsWith('[')
  return {
    exact: await cache.linesFor(files, name),
    portless: hasPort ? await cache.linesFor(files, settings.address.toLowerCase()) : [],
    revocationList: file === undefined ? undefined : { file, keys: await revokedKeys(file) },
  }
}

/** Returns the name to look up in known_hosts: HostKeyAlias if set, otherwise the address and port. */
export function lookupName({ hostKeyAlias, address, port }: HostKeySettings): string {
  return hostKeyAlias ?? knownHostName(address, port)
}

const isTrustedKey = (entry: KnownHost): boolean => !entry.revoked && !entry.authority

/** Returns the types of the trusted keys. */
export function knownTypes({ exact, portless }: KnownKeys): string[] {
  const exactEntries = exact.filter(isTrustedKey)
  return [
    ...new Set(
      (exactEntries.length > 0 ? exactEntries : portless.filter(isTrustedKey)).map(({ keyType }) => keyType),
    ),
  ]
}

/** Returns the trusted certificate authorities. */
export function authorities({ exact, portless }: KnownKeys): KnownHost[] {
  return [...exact, ...portless].filter((entry) => entry.authority)
}

export type HostKeyVerdict =
  | { readonly kind: 'known' | 'new' }
  | { readonly kind: 'revoked'; readonly where: string }
  | { readonly kind: 'changed'; readonly entry: KnownHost }

/** The result of verifying a key. `note` explains why no certificate was accepted. */
export type VerifiedKey = HostKeyVerdict & { readonly key: Buffer; readonly note?: string }

/**
 * Verifies the key or certificate that a host presents. As in OpenSSH, if a certificate is not valid, its plain key is
 * checked against known_hosts instead. `now` is in ms.
 */
export function verifyHostKey(
  presentedKey: Buffer,
  known: KnownKeys,
  host: string,
  now: number,
): VerifiedKey {
  const trusted = authorities(known)
  if (!isCertificate(presentedKey)) {
    const [first] = trusted
    const note = first && `it has no certificate of the authority in ${first.file}:${first.line}`
    return { ...verifyKey(presentedKey, known), key: presentedKey, ...(note === undefined ? {} : { note }) }
  }
  const certificate = parseCertificate(presentedKey)
  if (!certificate) return { kind: 'new', key: presentedKey, note: 'its certificate cannot be read' }
  const { key, authority } = certificate
  const where = revokedBy(authority, known)
  if (where !== undefined) return { kind: 'revoked', where, key: authority }
  const verdict = verifyKey(key, known)
  if (verdict.kind === 'revoked') return { ...verdict, key }
  const problem = trusted.some((entry) => entry.key.equals(authority))
    ? certificateProblem(certificate, host, now)
    : 'its authority is not in known_hosts'
  if (problem === undefined) return { kind: 'known', key }
  return { ...verdict, key, note: `its certificate is not valid: ${problem}` }
}

/**
 * Verifies a plain key. If known_hosts has only other key types for the host, the result is `changed`, even under accept-new:
 * known types are negotiated first, so a host that still had such a key would have presented it.
 */
function verifyKey(key: Buffer, known: KnownKeys): HostKeyVerdict {
  const where = revokedBy(key, known)
  if (where !== undefined) return { kind: 'revoked', where }
  const same = (entry: KnownHost): boolean => entry.key.equals(key)
  const exactEntries = known.exact.filter(isTrustedKey)
  if (exactEntries.some(same)) return { kind: 'known' }
  const [other] = exactEntries
  if (other)
    return { kind: 'changed', entry: exactEntries.find(({ keyType }) => keyType === typeOfKey(key)) ?? other }
  return { kind: known.portless.filter(isTrustedKey).some(same) ? 'known' : 'new' }
}

/** Returns the file, and the line if known, that revokes a key. */
function revokedBy(key: Buffer, { exact, portless, revocationList }: KnownKeys): string | undefined {
  if (revocationList?.keys.some((one) => one.equals(key))) return revocationList.file
  const entry = [...exact, ...portless].find((one) => one.revoked && one.key.equals(key))
  return entry && `${entry.file}:${entry.line}`
}
