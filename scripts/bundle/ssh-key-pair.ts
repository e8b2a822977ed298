import ssh2, { type AuthContext } from 'ssh2'

/** Generates an Ed25519 key pair. Retries as needed, because one in 256 keys from ssh2 is too short and cannot be parsed. */
export function sshKeyPair(): ReturnType<typeof ssh2.utils.generateKeyPairSync> {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519')
    if (!(ssh2.utils.parseKey(pair.private) instanceof Error)) return pair
  }
}

/** Whether a server may accept this request: it offers the authorized key, and its signature, if present, is valid. */
export function isAuthorized(context: AuthContext, authorizedKey: string): boolean {
  const key = ssh2.utils.parseKey(authorizedKey)
  if (key instanceof Error) throw key
  if (context.method !== 'publickey' || !context.key.data.equals(key.getPublicSSH())) return false
  // Without a signature, the client only asks whether the key is acceptable. ssh2 does not log it in.
  return !context.signature || key.verify(context.blob!, context.signature, context.hashAlgo) === true
}
