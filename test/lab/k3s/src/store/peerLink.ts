import type { Socket } from 'node:net'
import tls from 'node:tls'

// The transport between etcd members: one line of JSON for each request and reply, over mutual TLS. Members exchange several
// messages for each read and heartbeat, so HTTP would take much of the lab's CPU time.

export interface Identity {
  cert: string
  key: string
  ca: string
}

/** Emits `line` on the socket for each line. At most one is in flight. */
function emitLines(socket: Socket): Socket {
  let line = ''
  socket.setNoDelay().setEncoding('utf8')
  return socket.on('data', (chunk: string) => {
    line += chunk
    if (!chunk.endsWith('\n')) return
    socket.emit('line', line)
    line = ''
  })
}

/** @param answer turns a request into its reply; both are without a line break */
export const linkServer = (identity: Identity, answer: (request: string) => Promise<string>): tls.Server =>
  tls.createServer({ ...identity, requestCert: true, rejectUnauthorized: true }, (socket) =>
    emitLines(socket)
      .on('error', () => socket.destroy())
      .on('line', async (line: string) => socket.write(`${await answer(line)}\n`)),
  )

/** Sends requests to one port of the members, and reuses idle connections. */
export class LinkClient {
  private readonly idle = new Map<Socket, string>()
  private readonly secureContext: tls.SecureContext

  constructor(
    identity: Identity,
    private readonly port: number,
  ) {
    this.secureContext = tls.createSecureContext(identity)
  }

  send(host: string, request: string, timeoutMs: number): Promise<string> {
    const socket = [...this.idle].find(([, address]) => address === host)?.[0] ?? this.connect(host)
    this.idle.delete(socket)
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => socket.destroy(new Error('context deadline exceeded')), timeoutMs)
      const fail = (): void => {
        clearTimeout(timer)
        reject(socket.errored ?? new Error('socket hang up'))
      }
      socket.once('close', fail).once('line', (reply: string) => {
        clearTimeout(timer)
        this.idle.set(socket.off('close', fail), host)
        resolve(reply)
      })
      socket.write(`${request}\n`)
    })
  }

  stop(): void {
    for (const socket of this.idle.keys()) socket.destroy()
  }

  private connect(host: string): Socket {
    const { port, secureContext } = this
    const socket = tls.connect({ host, port, secureContext, checkServerIdentity: () => undefined })
    for (const event of ['error', 'end', 'close']) socket.on(event, () => this.idle.delete(socket))
    return emitLines(socket)
  }
}
