import type { Client } from 'ssh2'
import { certificateAlgorithm, isCertificate, keyTypeOf, plainKey } from '../keys/certificate.js'

/**
 * The private members of ssh2 that this patch uses to add host certificates, which ssh2 cannot negotiate. ssh2 passes the
 * certificate to the host verifier, and must then verify the key exchange with the plain key inside it.
 */
interface ClientInternals {
  readonly _protocol: { _offer: Offer; _kex: Exchange | undefined }
}

/** The KEXINIT algorithm lists, in the shape that ssh2's constructor accepts. */
interface Offer {
  readonly lists: { readonly kex: List; readonly serverHostKey: List; readonly cs: Side; readonly sc: Side }
}
interface List {
  readonly array: readonly string[]
}
type Side = Readonly<Record<'cipher' | 'mac' | 'compress' | 'lang', List>>

interface Exchange {
  readonly negotiated: { serverHostKey: string }
  _hostKey: Buffer | undefined
  _sig: Buffer | undefined
}

/** Offers the certificate variants of `algorithms` before plain keys. Call it immediately after `client.connect`. */
export function enableHostCertificates(client: Client, algorithms: readonly string[]): void {
  const protocol = (client as unknown as ClientInternals)._protocol
  protocol._offer = offerFirst(protocol._offer, algorithms.map(certificateAlgorithm))
  let current = protocol._kex
  Object.defineProperty(protocol, '_kex', {
    get: () => current,
    set: (exchange: Exchange | undefined) => {
      current = exchange
      if (exchange && isCertificate(exchange.negotiated.serverHostKey)) verifyWithCertifiedKey(exchange)
    },
  })
}

function offerFirst(offer: Offer, certificates: readonly string[]): Offer {
  const { kex, serverHostKey, cs, sc } = offer.lists
  const side = ({ cipher, mac, compress, lang }: Side) => ({
    cipher: cipher.array,
    mac: mac.array,
    compress: compress.array,
    lang: lang.array,
  })
  const OfferClass = offer.constructor as new (lists: object) => Offer
  const hostKeys = [...certificates, ...serverHostKey.array]
  return new OfferClass({ kex: kex.array, serverHostKey: hostKeys, cs: side(cs), sc: side(sc) })
}

/**
 * Patches a key exchange to accept a certificate. ssh2 compares the negotiated algorithm first with the blob's type (one type
 * covers all RSA algorithms) and then with the signature's algorithm, so the name is switched once the blob arrives. The
 * exchange hash covers the whole certificate. The signature is read after hashing and is verified with the plain key.
 */
function verifyWithCertifiedKey(exchange: Exchange): void {
  const { negotiated } = exchange
  const algorithm = keyTypeOf(negotiated.serverHostKey)
  if (algorithm.startsWith('rsa-')) negotiated.serverHostKey = certificateAlgorithm('ssh-rsa')
  let blob: Buffer | undefined
  let signature: Buffer | undefined
  let hashed = false
  Object.defineProperties(exchange, {
    _hostKey: {
      get: () => (hashed && blob ? plainKey(blob) : blob),
      set: (presented: Buffer | undefined) => {
        blob = presented
        negotiated.serverHostKey = algorithm
      },
    },
    _sig: {
      get: () => {
        hashed = true
        return signature
      },
      set: (given: Buffer | undefined) => {
        signature = given
      },
    },
  })
}
