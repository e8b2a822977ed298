import { closeSync } from 'node:fs'
import { createServer } from 'node:net'
import { Pool } from './pool.js'
import { type Exec, receive } from './protocol.js'
import { type Lease, relayChannel } from './relay.js'
import { type RequestHandler, serveRun } from './serve-run.js'

// The keeper process logs in to hosts, owns the connections and relays channels. It runs no playbook code, and exits when unused.

/** How long to wait for the first run to connect. */
const firstRunMs = 20_000

const [path, ...inherited] = process.argv.slice(2)
for (const fd of inherited) closeSync(Number(fd))
process.title = 'tsplay-keeper'
process.umask(0o077)

const leases = new Map<string, Lease>()
const pool = new Pool(exitIfUnused)
let sockets = 0

const server = createServer({ allowHalfOpen: true }, (socket) => {
  sockets++
  socket.on('error', () => {})
  socket.once('close', () => {
    sockets--
    exitIfUnused()
  })
  const destroy = (): void => void socket.destroy()
  socket.once('end', destroy)
  let handle: RequestHandler | undefined
  const unsubscribe = receive<Exec | Parameters<RequestHandler>[0]>(socket, (message) => {
    if (message.type === 'exec') {
      // From here on, the socket carries raw stdin. EOF on stdin must not close the channel.
      unsubscribe()
      socket.removeListener('end', destroy).pause()
      void relayChannel(socket, message, leases.get(message.lease))
    } else {
      handle ??= serveRun(socket, pool, leases)
      handle(message)
    }
  })
})

function exitIfUnused(): void {
  if (sockets === 0 && pool.size === 0) exit()
}

function exit(): void {
  // Closing the server removes the socket file.
  server.close()
  process.exit()
}

process.once('SIGTERM', exit)
process.stdout.on('error', () => {})
server.listen({ path: path!, backlog: 1024 }, () => process.stdout.write('listening\n'))
setTimeout(exitIfUnused, firstRunMs)
