/** A token of k3s: `K10HASH::USER:PASSWORD`, `K10HASH::ID.SECRET`, or only the last part. */
export interface Token {
  /** `join` is a bootstrap token of Kubernetes. A bare `password` is that of the user `server` or `node`. */
  readonly kind: 'server' | 'node' | 'join' | 'password'
  /** `K10HASH::`, or empty. */
  readonly prefix: string
  readonly secret: string
}

export function parseToken(text: string): Token {
  const [, prefix = '', user, secret = ''] = /^(?:(K10[0-9a-f]*::)(?:([^:]*):)?)?(.*)$/s.exec(text.trim())!
  if (user === 'server' || user === 'node') return { kind: user, prefix, secret }
  return { kind: /^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(secret) ? 'join' : 'password', prefix, secret }
}
