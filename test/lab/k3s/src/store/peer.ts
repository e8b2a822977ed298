import type { Server } from 'node:http'
import https from 'node:https'
import { readBody, request } from '../core/http.js'
import { reason } from '../core/log.js'
import { presentedChain } from '../core/presented.js'
import { mustReadPair } from '../pki/serverPki.js'
import type { RaftReply } from './messages.js'

/** TCP ports of embedded etcd. */
const clientPort = 2379
const peerPort = 2380
const gatewayPort = 2382
const loopback = '127.0.0.1'

/** Handles a request from a peer. Receives the path and the parsed JSON body, and returns the response. */
export type PeerHandler = (route: string, body: unknown) => Promise<unknown>

function listen(server: Server, port: number, address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, address, () => resolve())
  })
}

function tls(tlsDir: string, stem: string, caName: 'etcd/peer-ca' | 'etcd/server-ca') {
  const pair = mustReadPair(tlsDir, stem)
  return { cert: presentedChain(pair.cert), key: pair.key, ca: mustReadPair(tlsDir, caName).cert }
}

/** The handlers for etcd's ports. */
export interface PeerHandlers {
  /** Port 2380, for traffic between members. */
  peers: PeerHandler
  /** Port 2379, for clients and for servers without their own etcd. */
  clients: PeerHandler
  /** Port 2382 on loopback, for etcd's JSON gateway. */
  gateway: PeerHandler
}

/** Listens on etcd's ports, on the host's address and on loopback. All of them require a client certificate. */
export async function servePeers(
  tlsDir: string,
  address: string,
  { peers, clients, gateway }: PeerHandlers,
): Promise<() => void> {
  const open: Server[] = []
  const serve = async (
    identity: ReturnType<typeof tls>,
    handle: PeerHandler,
    port: number,
    host: string,
  ): Promise<void> => {
    const server = https.createServer(
      { ...identity, requestCert: true, rejectUnauthorized: true },
      (incoming, outgoing) => {
        readBody(incoming)
          .then((body) => handle(incoming.url ?? '/', body === '' ? undefined : JSON.parse(body)))
          .catch((error: unknown) => ({ ok: false, error: reason(error) }) satisfies RaftReply)
          .then((reply) => outgoing.end(JSON.stringify(reply)))
      },
    )
    server.keepAliveTimeout = 30_000
    open.push(server)
    await listen(server, port, host)
  }
  const peer = tls(tlsDir, 'etcd/peer-server-client', 'etcd/peer-ca')
  const client = tls(tlsDir, 'etcd/server-client', 'etcd/server-ca')
  for (const host of new Set([loopback, address])) {
    await serve(peer, peers, peerPort, host)
    await serve(client, clients, clientPort, host)
  }
  await serve(client, gateway, gatewayPort, loopback)
  return () => {
    for (const server of open) {
      server.close()
      server.closeAllConnections()
    }
  }
}

/** A client for requests to other members. */
export interface PeerClient {
  call<T>(address: string, route: string, body: unknown, timeoutMs: number): Promise<T>
  /** Like `call`, but on the client port 2379. */
  callClientPort<T>(address: string, route: string, body: unknown, timeoutMs: number): Promise<T>
  stop(): void
}

export function peerClient(tlsDir: string): PeerClient {
  const agent = new https.Agent({ keepAlive: true, maxSockets: 4, maxCachedSessions: 0 })
  const peer = tls(tlsDir, 'etcd/peer-server-client', 'etcd/peer-ca')
  const client = tls(tlsDir, 'etcd/client', 'etcd/server-ca')
  const post =
    (port: number, identity: typeof peer) =>
    async <T>(address: string, route: string, body: unknown, timeoutMs: number): Promise<T> => {
      const reply = await request(`https://${address}:${port}${route}`, {
        ...identity,
        agent,
        body,
        timeoutMs,
      })
      return JSON.parse(reply.text) as T
    }
  return { call: post(peerPort, peer), callClientPort: post(clientPort, client), stop: () => agent.destroy() }
}
