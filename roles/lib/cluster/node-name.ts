import { X509Certificate } from 'node:crypto'

/** Returns the node name in a kubelet's client certificate, or null if the text is no such certificate. */
export function nodeNameIn(pem: string | undefined): string | null {
  if (!pem) return null
  try {
    return /^CN=system:node:(.+)$/m.exec(new X509Certificate(pem).subject)?.[1] ?? null
  } catch {
    return null
  }
}
