import { certificatesOf } from './tokens.js'

/** Every request needs a chain, and parsing a certificate costs more than the request. */
const chains = new Map<string, string>()

/**
 * Returns the chain to present in a TLS handshake, without self-signed roots. After a CA rotation, the file has the new root
 * twice: self-signed and cross-signed. Go tries every path to a trusted root, but OpenSSL tries only the first.
 */
export function presentedChain(pem: string): string {
  const chain =
    chains.get(pem) ??
    certificatesOf(pem)
      .filter(({ subject, issuer }, at) => at === 0 || subject !== issuer)
      .join('\n')
  chains.set(pem, chain)
  return chain
}
