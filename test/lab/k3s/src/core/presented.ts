import { certificatesOf } from './tokens.js'

/**
 * Returns the chain to present in a TLS handshake, without self-signed roots. After a CA rotation, the file has the new root
 * twice: self-signed and cross-signed. Go tries every path to a trusted root, but OpenSSL tries only the first.
 */
export const presentedChain = (pem: string): string =>
  certificatesOf(pem)
    .filter(({ subject, issuer }, at) => at === 0 || subject !== issuer)
    .join('\n')
