import type { Client } from 'ssh2'

/** The private members of ssh2 that this patch uses (see login.ts). */
interface ClientInternals {
  readonly _protocol: { readonly _handlers: Record<string, (...args: unknown[]) => void> }
}

/**
 * Ignores the host keys that OpenSSH announces after login. ssh2 would make the host sign with each of them, and the
 * connection fails on some servers (mscdex/ssh2#1437). tsplay does not support UpdateHostKeys.
 * Call it immediately after `client.connect`.
 */
export function skipHostKeyProofs(client: Client): void {
  const { _handlers: handlers } = (client as unknown as ClientInternals)._protocol
  const original = handlers.GLOBAL_REQUEST!
  handlers.GLOBAL_REQUEST = (...args) => {
    const [, name, wantsReply] = args
    if (name !== 'hostkeys-00@openssh.com' || wantsReply) original(...args)
  }
}
