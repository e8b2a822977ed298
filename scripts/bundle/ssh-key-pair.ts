import ssh2, { type AuthContext } from 'ssh2'

/** An Ed25519 key for SSH. One in 256 that ssh2 generates is shorter than it should be, and nothing can read it. */
export function sshKeyPair(): ReturnType<typeof ssh2.utils.generateKeyPairSync> {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519')
    if (!(ssh2.utils.parseKey(pair.private) instanceof Error)) return pair
  }
}

/** Whether a server may accept this request: it offers the authorized key, and its signature, once it has one, is valid. */
export function isAuthorized(context: AuthContext, authorizedKey: string): boolean {
  const key = ssh2.utils.parseKey(authorizedKey)
  if (key instanceof Error) throw key
  if (context.method !== 'publickey' || !context.key.data.equals(key.getPublicSSH())) return false
  // Without a signature, the client only asks whether the key would do: ssh2 does not log it in.
  return !context.signature || key.verify(context.blob!, context.signature, context.hashAlgo) === true
}
