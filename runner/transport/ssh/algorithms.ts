import { matchesList } from './config/pattern.js'

export type AlgorithmKind = keyof typeof supported

/**
 * Applies an ssh_config algorithm list (`a,b`, `+a`, `-a` with wildcards, or `^a`) to the supported algorithms. If none
 * would remain, returns the defaults and sets `unmet`.
 */
export function applyList(
  kind: AlgorithmKind,
  list: string | undefined,
): { readonly names: string[]; readonly unmet: boolean } {
  const defaults: readonly string[] = supported[kind]
  if (list === undefined) return { names: [...defaults], unmet: false }
  const sign = /^[-+^]/.exec(list)?.[0]
  const words = list.slice(sign ? 1 : 0).split(',')
  const wanted = words.filter((name) => defaults.includes(name) || legacy[kind].includes(name))
  if (sign === '-')
    return orDefaults(
      defaults.filter((name) => !matchesList(words, name)),
      defaults,
    )
  if (sign === '+') return { names: [...new Set([...defaults, ...wanted])], unmet: false }
  if (sign === '^') return { names: [...new Set([...wanted, ...defaults])], unmet: false }
  return orDefaults(wanted, defaults)
}

function orDefaults(names: string[], defaults: readonly string[]): { names: string[]; unmet: boolean } {
  return names.length > 0 ? { names, unmet: false } : { names: [...defaults], unmet: true }
}

/** The algorithms that ssh2 1.17.0 supports and OpenSSH offers by default. AES-GCM is first: it is fastest with hardware AES. */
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
