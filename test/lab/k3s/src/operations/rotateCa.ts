import { createPrivateKey, X509Certificate } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { applyFault } from '../core/faults.js'
import { log, reason } from '../core/log.js'
import { certificatesOf } from '../core/tokens.js'
import { caNames } from '../pki/serverPki.js'
import { saveShared } from './bootstrap.js'
import { bootstrapPaths, readShared, type SharedFiles } from './sharedFiles.js'

/** Whether a new CA chains to one of the old certificates, possibly through other certificates in its own file. */
function chainsToOld(pem: string, old: string): boolean {
  const trusted = certificatesOf(old)
  const chainsToTrusted = (certificate: X509Certificate, others: X509Certificate[]): boolean =>
    trusted.some((known) => known.raw.equals(certificate.raw) || certificate.verify(known.publicKey)) ||
    others.some(
      (next) =>
        certificate.verify(next.publicKey) &&
        chainsToTrusted(
          next,
          others.filter((other) => other !== next),
        ),
    )
  const [first, ...others] = certificatesOf(pem)
  return first !== undefined && chainsToTrusted(first, others)
}

/** Validates new CAs and keys. Returns the problems, each prefixed with the name of the CA or key. */
function problems(old: SharedFiles, files: SharedFiles): string[] {
  const content = (list: SharedFiles, name: string): string => list[name]?.content ?? ''
  const found = caNames.flatMap((name) => {
    const [cert, key] = [files[`tls/${name}.crt`]?.content, content({ ...old, ...files }, `tls/${name}.key`)]
    if (cert === undefined) return []
    if (certificatesOf(cert).length === 1)
      return [
        `${name}: new CA bundle contains only a single certificate but should include root or intermediate CA certificates`,
      ]
    if (!chainsToOld(cert, content(old, `tls/${name}.crt`)))
      return [`${name}: new CA cert cannot be verified using old CA chain`]
    const keyMatches = new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))
    return keyMatches ? [] : [`${name}: new CA cert and key cannot be loaded as X590KeyPair`]
  })
  const service = files['tls/service.key']?.content
  const oldService = content(old, 'tls/service.key').trim()
  if (service !== undefined && !service.includes(oldService))
    found.push('ServiceKey: old ServiceAccount signing key not in new ServiceAccount key list')
  return found
}

/**
 * Stores new CAs in the datastore, from which each server loads them on its next start. Files that were not sent are unchanged.
 * @throws Error if a new CA does not chain to the current one, unless `force` is set
 */
export async function rotateCa(
  context: ServerContext,
  body: { files: SharedFiles; force: boolean },
): Promise<null> {
  await applyFault('cert-rotate', context.nodeName)
  const old = readShared(context.dirs.server, bootstrapPaths(false))
  let found: string[]
  try {
    found = problems(old, body.files)
  } catch (error) {
    found = [reason(error)]
  }
  if (found.length > 0 && !body.force)
    throw new Error(`failed to validate new CA certificates and keys: ${found.join('\n')}`)
  if (found.length > 0)
    log('warning', `Save of CA certificates and keys forced, ignoring validation errors: ${found.join('\n')}`)
  await saveShared(context, true, body.files)
  log('info', 'certificate: Cluster Certificate Authority data has been updated, k3s must be restarted.')
  return null
}
