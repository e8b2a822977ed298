import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { Lab } from '../../lab/lab.js'
import { databaseHost } from './topologies.js'

export const balancerPort = 16444
export const channelPort = 16480

/** Starts listening, and returns a function that stops the server. */
async function listen(server: Server, address: string, port: number): Promise<() => void> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))))
  await once(server.listen(port, address), 'listening')
  return () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
}

function forward(client: Socket, [address, ...others]: readonly string[]): void {
  if (address === undefined) return void client.destroy()
  const server = connect(6443, address)
  const tryNext = () => forward(client, others)
  client.on('error', () => server.destroy()).on('close', () => server.destroy())
  server.on('error', tryNext).on('connect', () => {
    server.off('error', tryNext).on('error', () => client.destroy())
    client.pipe(server).pipe(client)
  })
}

/** Starts a load balancer for `api_endpoint`, which forwards to the first server that accepts the connection. */
export const startBalancer = (address: string, servers: readonly string[]) =>
  listen(
    createServer((client) => forward(client, servers)),
    address,
    balancerPort,
  )

/** Starts a channel server that returns the URL path as the latest release of the `stable` channel. */
export const startChannels = (address: string) =>
  listen(
    createHttpServer(({ url = '' }, response) => {
      const data = [{ id: 'stable', latest: url.slice(1) }]
      response.setHeader('content-type', 'application/json').end(JSON.stringify({ data }))
    }),
    address,
    channelPort,
  )

/** Installs PostgreSQL. Needs the package mirror, so call it before isolating the lab. */
export async function installDatabase(lab: Lab): Promise<void> {
  const { code, text } = await k3sHosts(lab).sh(
    databaseHost,
    `set -e
    { apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends postgresql; } </dev/null
    cd /etc/postgresql/*/main
    echo "listen_addresses = '*'" >>postgresql.conf
    echo 'host all k3s samenet scram-sha-256' >>pg_hba.conf
    systemctl restart postgresql
    runuser -u postgres -- psql -c "create user k3s createdb password 'lab-password'"`,
  )
  assert.equal(code, 0, text)
}

/** Sets each host's name server to its own address. If none or a loopback address were set, k3s would use a public one. */
export function removeNameServers(lab: Lab, hosts: readonly string[]): void {
  const { write, address } = k3sHosts(lab)
  for (const host of hosts) write(host, '/etc/resolv.conf', `nameserver ${address(host)}\n`, 0o644)
}

/** Gives the server both programs that can copy SQLite in use. */
export async function installSqlite(lab: Lab): Promise<void> {
  const script =
    'apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends sqlite3 python3'
  const { code, stderr } = await lab.exec('server-1', script, 'root')
  assert.equal(code, 0, stderr)
}
