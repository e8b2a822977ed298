import net from 'node:net'
import path from 'node:path'
import { readText, writeIfChanged } from '../core/files.js'
import { log } from '../core/log.js'

/** The agent's local load balancer over all known servers. */
export interface LoadBalancer {
  port: number
  /** Replaces the server list with the one that a server sent, and saves it to disk. */
  learn(addresses: string[]): void
  /** Closes all connections and switches to the next server. Call it when the current one does not respond. */
  rotate(): void
  stop(): void
}

function cacheFile(agentDir: string): string {
  return path.join(agentDir, 'etc', 'k3s-agent-load-balancer.json')
}

/** Returns the server addresses saved by an earlier run with the same URL, if any. */
function readCachedServers(agentDir: string, first: string): string[] {
  try {
    const { ServerURL: url, ServerAddresses: addresses = [] } = JSON.parse(
      readText(cacheFile(agentDir)) ?? '{}',
    )
    return url === `https://${first}` ? addresses : []
  } catch {
    return []
  }
}

function dial(address: string): Promise<net.Socket> {
  const colon = address.lastIndexOf(':')
  return new Promise((resolve, reject) => {
    const socket = net.connect(Number(address.slice(colon + 1)), address.slice(0, colon))
    socket.setTimeout(1500, () => socket.destroy(new Error('i/o timeout')))
    socket.once('error', reject)
    socket.once('connect', () => {
      socket.setTimeout(0)
      socket.off('error', reject)
      resolve(socket)
    })
  })
}

/** Starts listening on 127.0.0.1. `first` is the `host:port` of the server to join. */
export async function startLoadBalancer(
  first: string,
  agentDir: string,
  port: number,
): Promise<LoadBalancer> {
  let order = [...new Set([first, ...readCachedServers(agentDir, first)])]
  const openSockets = new Set<net.Socket>()
  const connectUpstream = async (): Promise<net.Socket | undefined> => {
    for (let i = 0; i < order.length; i += 1) {
      const address = order[0] ?? ''
      try {
        return await dial(address)
      } catch {
        order = [...order.slice(1), address]
      }
    }
    return undefined
  }
  const server = net.createServer((client) => {
    client.on('error', () => client.destroy())
    openSockets.add(client)
    client.on('close', () => openSockets.delete(client))
    void connectUpstream().then((upstream) => {
      if (upstream === undefined) return client.destroy()
      upstream.on('error', () => client.destroy())
      client.on('close', () => upstream.destroy())
      client.pipe(upstream).pipe(client)
    })
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, '127.0.0.1', () => resolve())
  })
  log('info', `Running load balancer k3s-agent-load-balancer 127.0.0.1:${port} -> [${order.join(' ')}]`)
  return {
    port,
    learn: (addresses) => {
      const known = order.filter((address) => addresses.includes(address))
      const next = [...known, ...addresses.filter((address) => !known.includes(address))]
      if (next.length === 0) return
      order = next
      const content = { ServerURL: `https://${first}`, ServerAddresses: [...addresses].sort() }
      writeIfChanged(cacheFile(agentDir), `${JSON.stringify(content, null, 2)}\n`, 0o600)
    },
    rotate: () => {
      order = [...order.slice(1), ...order.slice(0, 1)]
      for (const socket of openSockets) socket.destroy()
    },
    stop: () => {
      server.close()
      for (const socket of openSockets) socket.destroy()
    },
  }
}
