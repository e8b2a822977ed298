import { matchesList } from './config/pattern.js'
import { certificateAlgorithm } from './keys/certificate.js'

export type AlgorithmKind = keyof typeof supported

/** Applies an ssh_config algorithm list (`a,b`, `+a`, `-a` or `^a`, with wildcards) to the supported algorithms. */
export function applyList(kind: AlgorithmKind, list: string | undefined): string[] {
  const defaults: readonly string[] = supported[kind]
  if (list === undefined) return [...defaults]
  const sign = /^[-+^]/.exec(list)?.[0]
  const words = list.slice(sign ? 1 : 0).split(',')
  if (sign === '-') return defaults.filter((name) => !matchesList(words, name))
  const named = (word: string) =>
    legacy[kind].includes(word) ? word : defaults.filter((name) => matchesList([word], name))
  const wanted = [...new Set(words.flatMap(named))]
  if (sign === '+') return [...new Set([...defaults, ...wanted])]
  if (sign === '^') return [...new Set([...wanted, ...defaults])]
  // A certificate is negotiated by the type of its key.
  return wanted.length > 0 ? wanted : defaults.filter((name) => words.includes(certificateAlgorithm(name)))
}

/** The algorithms that ssh2 2.0.0 supports and OpenSSH offers by default. AES-GCM is first: it is fastest with hardware AES. */
export const supported = {
  ciphers: [
    'aes128-gcm@openssh.com',
    'aes256-gcm@openssh.com',
    'chacha20-poly1305@openssh.com',
    'aes128-ctr',
    'aes192-ctr',
    'aes256-ctr',
  ],
  kexalgorithms: [
    'mlkem768x25519-sha256',
    'curve25519-sha256',
    'curve25519-sha256@libssh.org',
    'ecdh-sha2-nistp256',
    'ecdh-sha2-nistp384',
    'ecdh-sha2-nistp521',
    'diffie-hellman-group-exchange-sha256',
    'diffie-hellman-group14-sha256',
    'diffie-hellman-group16-sha512',
    'diffie-hellman-group18-sha512',
  ],
  macs: [
    'hmac-sha2-256-etm@openssh.com',
    'hmac-sha2-512-etm@openssh.com',
    'hmac-sha2-256',
    'hmac-sha2-512',
    'hmac-sha1-etm@openssh.com',
    'hmac-sha1',
  ],
  hostkeyalgorithms: [
    'ssh-ed25519',
    'ecdsa-sha2-nistp256',
    'ecdsa-sha2-nistp384',
    'ecdsa-sha2-nistp521',
    'rsa-sha2-512',
    'rsa-sha2-256',
  ],
} as const

/** Weak algorithms for old devices. They are offered only if ssh_config enables them. */
const legacy: Readonly<Record<AlgorithmKind, readonly string[]>> = {
  ciphers: ['aes128-cbc', 'aes192-cbc', 'aes256-cbc', '3des-cbc'],
  kexalgorithms: [
    'diffie-hellman-group-exchange-sha1',
    'diffie-hellman-group14-sha1',
    'diffie-hellman-group1-sha1',
  ],
  macs: ['hmac-md5'],
  hostkeyalgorithms: ['ssh-rsa', 'ssh-dss'],
}

/** Moves algorithms whose key type is in known_hosts to the front. The `ssh-rsa` key type covers several algorithms. */
export function preferKnownTypes(names: readonly string[], known: readonly string[]): string[] {
  const isKnown = (type: string): boolean => known.includes(type.startsWith('rsa-') ? 'ssh-rsa' : type)
  return [...names.filter(isKnown), ...names.filter((type) => !isKnown(type))]
}
