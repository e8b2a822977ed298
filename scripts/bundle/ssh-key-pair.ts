import ssh2, { type AuthContext } from 'ssh2'

export const sshKeyPair = (): ssh2.utils.KeyPairReturn => ssh2.utils.generateKeyPairSync('ed25519')

/** Whether a server may accept this request: it offers the authorized key, and its signature, if present, is valid. */
export function isAuthorized(context: AuthContext, authorizedKey: string): boolean {
  const key = ssh2.utils.parseKey(authorizedKey)
  if (key instanceof Error) throw key
  if (context.method !== 'publickey' || !context.key.data.equals(key.getPublicSSH())) return false
  // Without a signature, the client only asks whether the key is acceptable. ssh2 does not log it in.
  return !context.signature || key.verify(context.blob!, context.signature, context.hashAlgo) === true
}
