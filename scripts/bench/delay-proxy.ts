import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'

/** A TCP proxy on the loopback interface that delays all traffic, to simulate network latency. */
export interface DelayProxy {
  readonly port: number
  /**
   * Returns the length of the longest chain of requests in which each was sent after a reply to the one before. Requests that
   * are in flight together count once, however their packets are split.
   */
  trips(): number
  close(): Promise<void>
}

/**
 * Starts a proxy that delays each byte by `delayMs` in both directions, in order and with unlimited bandwidth. The TCP handshake
 * is not delayed, so a real connection needs one more round trip.
 */
export async function startDelayProxy(
  target: { readonly host: string; readonly port: number },
  delayMs: number,
): Promise<DelayProxy> {
  const open = new Set<Socket>()
  let trips = 0
  /** The number of the last round trip that has reached the server, and of the last one that has returned. */
  let arrived = 0
  let answered = 0
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const upstream = connect({ ...target, allowHalfOpen: true, noDelay: true })
    client.on('data', () => {
      trips = answered + 1
      setTimeout(
        (trip) => {
          arrived = trip
        },
        delayMs,
        trips,
      )
    })
    upstream.on('data', () =>
      setTimeout(
        (trip) => {
          answered = trip
        },
        delayMs,
        arrived,
      ),
    )
    relay(client, upstream, delayMs, open)
    relay(upstream, client, delayMs, open)
  })
  const port = await listen(server)
  return {
    port,
    trips: () => trips,
    async close() {
      for (const socket of open) socket.destroy()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}

/** Forwards data with a delay. Timers of equal duration fire in the order they were set, so the bytes stay in order. */
function relay(from: Socket, to: Socket, delayMs: number, open: Set<Socket>): void {
  open.add(from)
  const later = (work: () => void): void => {
    setTimeout(work, delayMs)
  }
  from.on('data', (chunk: Buffer) =>
    later(() => {
      if (to.writable) to.write(chunk)
    }),
  )
  from.on('end', () => later(() => to.end()))
  from.on('error', () => to.destroy())
  from.on('close', () => open.delete(from))
}

async function listen(server: Server): Promise<number> {
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('the proxy has no port')
  return address.port
}
