import { createPrivateKey, X509Certificate } from 'node:crypto'
import { isIssuedBy } from '../../cluster/certificates.js'
import { userExtension } from '../kubeconfig.js'
import type { UserRequest } from './request.js'

/** The entry of a user in a kubeconfig. */
export interface Credentials {
  readonly 'client-certificate-data': string
  readonly 'client-key-data': string
  readonly extensions?: readonly {
    readonly name: string
    readonly extension: { readonly request?: string }
  }[]
}

/** Serializes the request for the kubeconfig entry. The certificate may have a shorter lifetime than was requested. */
const requestText = ({ user, groups, seconds }: UserRequest): string =>
  [user, groups.join(), `${seconds}s`].join('/')

const certificateOf = (data: string) => new X509Certificate(Buffer.from(data, 'base64'))

/** Returns the expiry time of a base64-encoded certificate. */
export const expiryOf = (data: string): string =>
  new Date(certificateOf(data).validTo).toISOString().replace('.000', '')

/** @param certificate base64-encoded PEM, as the API returns it */
export function credentialsOf(request: UserRequest, certificate: string, key: string): Credentials {
  // A resumed run has the certificate from the earlier run, but that run's key was not stored.
  if (!certificateOf(certificate).checkPrivateKey(createPrivateKey(key)))
    throw new Error('the certificate is for another key: run the playbook again without --resume')
  return {
    'client-certificate-data': certificate,
    'client-key-data': Buffer.from(key).toString('base64'),
    extensions: [{ name: userExtension, extension: { request: requestText(request) } }],
  }
}

/** Whether an entry matches this request and CA, and has more than a third of its lifetime left. */
export function isCurrent(
  entry: Credentials | undefined,
  request: UserRequest,
  ca: string,
  now: number,
): entry is Credentials {
  if (
    entry?.extensions?.find(({ name }) => name === userExtension)?.extension.request !== requestText(request)
  )
    return false
  try {
    const certificate = certificateOf(entry['client-certificate-data'])
    const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)]
    return (
      to - now > (to - from) / 3 &&
      certificate.checkPrivateKey(createPrivateKey(Buffer.from(entry['client-key-data'], 'base64'))) &&
      isIssuedBy(certificate, new X509Certificate(ca))
    )
  } catch {
    // A damaged entry is replaced.
    return false
  }
}

/** Whether the certificate's lifetime is shorter than requested. The cluster backdates certificates by five minutes. */
export function isShortened(data: string, { seconds }: UserRequest): boolean {
  const { validFrom, validTo } = certificateOf(data)
  return Date.parse(validTo) - Date.parse(validFrom) < seconds * 1000
}
