import http from 'node:http'
import https from 'node:https'
import type { Server, Socket } from 'node:net'
import { readBody, request } from '../core/http.js'
import { reason } from '../core/log.js'
import { presentedChain } from '../core/presented.js'
import { mustReadPair } from '../pki/serverPki.js'
import type { RaftReply } from './messages.js'
import { type Identity, LinkClient, linkServer } from './peerLink.js'

/** TCP ports of embedded etcd. */
const clientPort = 2379
const peerPort = 2380
const metricsPort = 2381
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

function tls(tlsDir: string, stem: string, caName: 'etcd/peer-ca' | 'etcd/server-ca'): Identity {
  const pair = mustReadPair(tlsDir, stem)
  return { cert: presentedChain(pair.cert), key: pair.key, ca: mustReadPair(tlsDir, caName).cert }
}

/** Returns a handler's response, or its error, as JSON. */
const encode = (response: Promise<unknown>): Promise<string> =>
  response
    .catch((error: unknown) => ({ ok: false, error: reason(error) }) satisfies RaftReply)
    .then((reply) => JSON.stringify(reply))

function httpServer(identity: Identity, handle: PeerHandler): Server {
  const options = { ...identity, requestCert: true, rejectUnauthorized: true, keepAliveTimeout: 30_000 }
  return https.createServer(options, async (incoming, outgoing) => {
    const respond = (body: string) => handle(incoming.url ?? '/', body === '' ? undefined : JSON.parse(body))
    outgoing.end(await encode(readBody(incoming).then(respond)))
  })
}

function memberServer(identity: Identity, handle: PeerHandler): Server {
  const respond = async (line: string) => handle(...(JSON.parse(line) as Parameters<PeerHandler>))
  return linkServer(identity, (line) => encode(respond(line)))
}

/** The handlers for etcd's ports. */
export interface PeerHandlers {
  /** Port 2380, for traffic between members. */
  peers: PeerHandler
  /** Port 2379, for clients and for servers without their own etcd. */
  clients: PeerHandler
  /** On loopback: etcd's JSON gateway on port 2382, the metrics on 2381, and the list of members on 2380. */
  gateway: PeerHandler
}

/** Listens on etcd's ports, on the host's address and on loopback. All but the metrics require a client certificate. */
export async function servePeers(
  tlsDir: string,
  address: string,
  { peers, clients, gateway }: PeerHandlers,
): Promise<() => void> {
  const open: Server[] = []
  const sockets = new Set<Socket>()
  const serve = (server: Server, port: number, host: string): Promise<void> => {
    server.on('connection', (socket) => sockets.add(socket.once('close', () => sockets.delete(socket))))
    open.push(server)
    return listen(server, port, host)
  }
  const peer = tls(tlsDir, 'etcd/peer-server-client', 'etcd/peer-ca')
  const client = tls(tlsDir, 'etcd/server-client', 'etcd/server-ca')
  for (const host of new Set([loopback, address])) {
    await serve(host === address ? memberServer(peer, peers) : httpServer(peer, gateway), peerPort, host)
    await serve(httpServer(client, clients), clientPort, host)
  }
  await serve(httpServer(client, gateway), gatewayPort, loopback)
  const metrics = http.createServer(
    (_, reply) => void gateway('/metrics', {}).then((text) => reply.end(text)),
  )
  await serve(metrics, metricsPort, loopback)
  return () => {
    for (const server of open) server.close()
    for (const socket of sockets) socket.destroy()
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
  const link = new LinkClient(tls(tlsDir, 'etcd/peer-server-client', 'etcd/peer-ca'), peerPort)
  const client = tls(tlsDir, 'etcd/client', 'etcd/server-ca')
  return {
    call: async (address, route, body, timeoutMs) =>
      JSON.parse(await link.send(address, JSON.stringify([route, body]), timeoutMs)),
    async callClientPort(address, route, body, timeoutMs) {
      const url = `https://${address}:${clientPort}${route}`
      return JSON.parse((await request(url, { ...client, agent, body, timeoutMs })).text)
    },
    stop() {
      link.stop()
      agent.destroy()
    },
  }
}
