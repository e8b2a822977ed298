import ssh2, { type Client } from 'ssh2'
import { keyTypeOf } from '../keys/certificate.js'
import type { Identity } from '../keys/identities.js'
import { sshString, typeOfKey } from '../keys/wire.js'

/**
 * The private members of ssh2 (see docs/contributing/dependencies.md) used for features that its API lacks: certificates and security
 * keys, offering a key together with its signature to save a round trip, and reading the remaining methods after a key
 * is rejected.
 */
interface ClientInternals {
  readonly _protocol: Protocol
}

interface Protocol {
  authPK: (user: string, key: object, algorithm?: string, sign?: SignRequest) => void
  readonly _kex: { readonly sessionID: Buffer }
  readonly _handlers: Record<string, (...args: unknown[]) => void>
  readonly _packetRW: { readonly write: PacketWriter }
}

interface PacketWriter {
  readonly allocStart: number
  alloc(size: number): Buffer
  finalize(packet: Buffer): Buffer
}

type SignRequest = (data: Buffer, done: (signature: Buffer) => void) => void

/** The server's authentication state, and an adapter for offering identities. */
export interface LoginHooks {
  /** Wraps an identity in an ssh2 agent that has only this key. */
  agentOf(identity: Identity): object
  /** The methods that the server still accepts, empty before its first reply. `partial` means that it needs another factor. */
  readonly left: readonly string[]
  readonly partial: boolean
}

let parsed: ssh2.ParsedKey | undefined

/** Returns a dummy key. ssh2 requires a parsed key object, so one stands in for each real identity. */
function placeholderKey(): ssh2.ParsedKey {
  const blob = Buffer.concat([sshString('ssh-ed25519'), sshString(Buffer.alloc(32, 1))])
  parsed ??= ssh2.utils.parseKey(`ssh-ed25519 ${blob.toString('base64')}`) as ssh2.ParsedKey
  return parsed
}

const userauthRequest = 50

/** Call it immediately after `client.connect`. `onWaiting` is called before and after signing, which may wait for the user. */
export function hookLogin(client: Client, onWaiting: (begins: boolean) => void): LoginHooks {
  const protocol = (client as unknown as ClientInternals)._protocol
  const identities = new WeakMap<object, Identity>()
  const original = protocol.authPK
  const state = {
    left: [] as readonly string[],
    partial: false,
    algorithms: undefined as readonly string[] | undefined,
  }
  observe(protocol, 'USERAUTH_FAILURE', (_, methods, partial) => {
    state.left = methods as string[]
    state.partial = partial as boolean
  })
  observe(protocol, 'EXT_INFO', (_, extensions) => {
    const sigAlgsExtension = (extensions as { name: string; algs?: string[] }[]).find(
      ({ name }) => name === 'server-sig-algs',
    )
    state.algorithms ??= sigAlgsExtension?.algs
  })
  protocol.authPK = (user, key, _algorithm, sign) => {
    const identity = identities.get(key)!
    const algorithm = signatureAlgorithm(typeOfKey(identity.blob), state.algorithms)
    const request = {
      user,
      blob: identity.blob,
      algorithm: publicAlgorithm(typeOfKey(identity.blob), algorithm),
    }
    const send = (signature?: Buffer): void =>
      sendWithPayload(protocol, renderRequest(request, signature), () =>
        original.call(protocol, user, placeholderKey()),
      )
    const data = Buffer.concat([
      sshString(protocol._kex.sessionID),
      renderRequest(request, Buffer.alloc(0), true),
    ])
    if (sign) return sign(Buffer.concat([sshString(algorithm), data]), send)
    if (!identity.free) return send()
    identity.sign(data, algorithm).then(send, () => send())
  }
  return {
    agentOf: (identity) => new OneKeyAgent(identity, identities, onWaiting),
    get left() {
      return state.left
    },
    get partial() {
      return state.partial
    },
  }
}

/** An agent with one key. The data to sign is prefixed with the algorithm name by `hookLogin`. */
class OneKeyAgent extends ssh2.BaseAgent {
  readonly #identity: Identity
  readonly #identitiesByKey: WeakMap<object, Identity>
  readonly #onWaiting: (begins: boolean) => void

  constructor(identity: Identity, known: WeakMap<object, Identity>, onWaiting: (begins: boolean) => void) {
    super()
    this.#identity = identity
    this.#identitiesByKey = known
    this.#onWaiting = onWaiting
  }

  override getIdentities(callback: (error?: Error, keys?: ssh2.ParsedKey[]) => void): void {
    const key = Object.create(placeholderKey()) as ssh2.ParsedKey
    this.#identitiesByKey.set(key, this.#identity)
    callback(undefined, [key])
  }

  override sign(...args: unknown[]): void {
    const tagged = args[1] as Buffer
    const callback = args.at(-1) as (error?: Error, signature?: Buffer) => void
    const length = tagged.readUInt32BE(0)
    const algorithm = tagged.toString('latin1', 4, 4 + length)
    this.#onWaiting(true)
    this.#identity
      .sign(tagged.subarray(4 + length), algorithm)
      .finally(() => this.#onWaiting(false))
      .then(
        (signature) => callback(undefined, signature),
        (error: Error) => callback(error),
      )
  }
}

function observe(protocol: Protocol, name: string, listener: (...args: unknown[]) => void): void {
  const original = protocol._handlers[name]!
  protocol._handlers[name] = (...args) => {
    listener(...args)
    original(...args)
  }
}

/** Picks the signature algorithm. RSA uses SHA-2 if the server supports it (RFC 8332); other key types have only one. */
function signatureAlgorithm(type: string, accepted: readonly string[] | undefined): string {
  const key = keyTypeOf(type)
  if (key !== 'ssh-rsa') return key
  return ['rsa-sha2-512', 'rsa-sha2-256'].find((name) => accepted?.includes(name)) ?? 'ssh-rsa'
}

/** Returns the public key algorithm name for the request. RSA certificates have separate names. */
function publicAlgorithm(type: string, signature: string): string {
  if (keyTypeOf(type) !== 'ssh-rsa') return type
  return type === 'ssh-rsa' ? signature : `${signature}-cert-v01@openssh.com`
}

/** Encodes an RFC 4252 section 7 request. Without a signature it is a key query. With `signed`, returns the data to sign. */
function renderRequest(
  { user, blob, algorithm }: { user: string; blob: Buffer; algorithm: string },
  signature?: Buffer,
  signed = false,
): Buffer {
  return Buffer.concat([
    Buffer.from([userauthRequest]),
    sshString(user),
    sshString('ssh-connection'),
    sshString('publickey'),
    Buffer.from([signature ? 1 : 0]),
    sshString(algorithm),
    sshString(blob),
    ...(signature && !signed ? [sshString(signature)] : []),
  ])
}

/** Calls `send`, but replaces the packet that it builds with `payload`. */
function sendWithPayload(protocol: Protocol, payload: Buffer, send: () => void): void {
  const { write } = protocol._packetRW
  const original = write.finalize
  write.finalize = () => {
    write.finalize = original
    const packet = write.alloc(payload.length)
    packet.set(payload, write.allocStart)
    return original.call(write, packet)
  }
  send()
}
