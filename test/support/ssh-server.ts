import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, connect as dial, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import ssh2, { type AuthContext, type Connection, type ServerChannel } from 'ssh2'
import { sshString } from '../../runner/transport/ssh/keys/wire.js'
import type { Target } from '../../runner/transport/transport.js'
import { isAuthorized, sshKeyPair } from '../../scripts/bundle/ssh-key-pair.js'

/** Faults that a real sshd does not produce on demand. */
export interface Faults {
  /** Close each channel without sending an exit status. */
  readonly noExitStatus?: boolean
  /** The maximum number of concurrent channels. */
  readonly maxSessions?: number
  /** The accepted authentication methods. Any credential is accepted unless `refuseAll` is set. */
  readonly methods?: readonly ('publickey' | 'password' | 'keyboard-interactive')[]
  readonly refuseAll?: boolean
  /** Answers all authentication requests instead of `methods`. */
  readonly onLogin?: (context: AuthContext, client: Connection) => void
  /** Forward connections to this port on loopback, as a jump host. */
  readonly forwardsTo?: number
  /** The keyboard-interactive prompts of each round. Defaults to one password prompt. */
  readonly questions?: readonly (readonly { readonly prompt: string; readonly echo: boolean }[])[]
  /** Drop this many connections before the handshake, as MaxStartups does. */
  readonly dropConnections?: number
}

/** An in-process SSH server that runs commands as the current user through a real /bin/sh. */
export interface TestServer {
  readonly target: Target & { readonly knownHostsFiles: readonly string[] }
  /** The authentication requests received: the method, followed by the password if there was one. */
  readonly attempts: string[]
  readonly executed: string[]
  connections: number
  /** Drops all connections without an SSH disconnect message. */
  cut(): void
  /** Silently discards all further traffic in both directions, like a dead router. */
  blackHole(): void
  close(): Promise<void>
}

// One cheap key type, generated once. ssh/patches/login.test.ts covers the other types.
const hostKey = sshKeyPair().private
export const serverPassword = `login-${randomUUID()}`
const identityKey = sshKeyPair().private

export async function testServer(faults: Faults = {}): Promise<TestServer> {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-sshd-'))
  const identity = join(folder, 'id_ed25519')
  writeFileSync(identity, identityKey)
  chmodSync(identity, 0o600)
  const attempts: string[] = []
  const executed: string[] = []
  const children = new Set<ChildProcess>()
  const server = new ssh2.Server({ hostKeys: [hostKey] }, (client) => {
    client.on('error', () => {})
    // Login tests may use any credential, but commands run only for the generated key and password. Otherwise other local
    // users could get a shell.
    let isTrusted = false
    client.on('authentication', (context) => {
      isTrusted =
        context.method === 'password'
          ? context.password === serverPassword
          : isAuthorized(context, identityKey)
    })
    client.once('ready', () => isTrusted && serve(client, faults, executed, children))
    client.on('tcpip', (accept, reject, { destPort }) => {
      if (destPort !== faults.forwardsTo) return reject()
      const channel = accept()
      pipeline(channel, dial(destPort, '127.0.0.1'), channel, () => {})
    })
    authenticate(client, faults, attempts)
  })
  await listening(server as unknown as Server)
  const proxy = await faultyProxy((server.address() as AddressInfo).port, faults)
  const key = ssh2.utils.parseKey(hostKey)
  if (key instanceof Error) throw key
  const knownHosts = join(folder, 'known_hosts')
  writeFileSync(
    knownHosts,
    `[127.0.0.1]:${proxy.port} ssh-ed25519 ${key.getPublicSSH().toString('base64')}\n`,
  )
  const target: TestServer['target'] = {
    name: 'node1',
    connection: 'ssh',
    address: '127.0.0.1',
    port: proxy.port,
    user: 'debian',
    identityFiles: [identity],
    knownHostsFiles: [knownHosts],
    hostKeyPolicy: 'strict',
    connectTimeoutMs: 20_000,
    configFile: 'none',
  }
  return {
    target,
    attempts,
    executed,
    get connections() {
      return proxy.connections()
    },
    cut: proxy.cut,
    blackHole: proxy.blackHole,
    close: async () => {
      proxy.cut()
      for (const child of children) child.stdin?.destroy()
      await Promise.all([proxy.close(), new Promise((resolve) => server.close(() => resolve(undefined)))])
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

/** Sends a banner during the login. ssh2's API sends one only before the first request. */
export function sendBanner(client: Connection, text: string): void {
  const { _protocol } = client as unknown as { _protocol: Protocol }
  const { write } = _protocol._packetRW
  const payload = Buffer.concat([Buffer.from([userauthBanner]), sshString(text), sshString('')])
  const packet = write.alloc(payload.length)
  packet.set(payload, write.allocStart)
  _protocol._cipher.encrypt(write.finalize(packet))
}

const userauthBanner = 53

interface Protocol {
  readonly _cipher: { encrypt(packet: Buffer): void }
  readonly _packetRW: {
    readonly write: { allocStart: number; alloc(size: number): Buffer; finalize(packet: Buffer): Buffer }
  }
}

/** Returns an inventory with only this server, for end-to-end runs. */
export function inventoryOf({
  address,
  port,
  user,
  identityFiles,
  knownHostsFiles,
}: TestServer['target']): string {
  const vars = {
    ansible_host: address,
    ansible_port: port,
    ansible_user: user,
    ansible_ssh_private_key_file: identityFiles[0],
    ansible_ssh_common_args: `-F none -o UserKnownHostsFile=${knownHostsFiles[0]}`,
  }
  return JSON.stringify({ all: { hosts: { s: vars } } })
}

function authenticate(
  client: Connection,
  {
    methods = ['publickey'],
    refuseAll,
    onLogin,
    questions = [[{ prompt: 'Password: ', echo: false }]],
  }: Faults,
  attempts: string[],
): void {
  client.on('authentication', (context) => {
    const secret = context.method === 'password' ? ` ${context.password}` : ''
    attempts.push(`${context.method}${secret}`)
    if (onLogin) return onLogin(context, client)
    const isAllowed = methods.some((method) => method === context.method) && !refuseAll
    if (!isAllowed) return context.reject([...methods])
    if (context.method !== 'keyboard-interactive') return context.accept()
    const ask = ([round, ...later]: typeof questions): void => {
      if (!round) context.accept()
      else
        context.prompt([...round], (answers) => {
          for (const answer of answers ?? []) attempts.push(`answer ${answer}`)
          ask(later)
        })
    }
    ask(questions)
  })
}

function serve(client: Connection, faults: Faults, executed: string[], children: Set<ChildProcess>): void {
  let open = 0
  client.on('session', (accept, reject) => {
    if (open >= (faults.maxSessions ?? 10)) return reject()
    open++
    const session = accept()
    session.on('close', () => open--)
    session.on('exec', (acceptExec, _, { command }) => {
      executed.push(command)
      const child = spawn('/bin/sh', ['-c', command], { stdio: ['pipe', 'pipe', 'pipe'] })
      children.add(child)
      relay(acceptExec(), child, faults)
    })
  })
}

function relay(channel: ServerChannel, child: ChildProcess, { noExitStatus }: Faults): void {
  channel.on('error', () => {})
  child.stdin?.on('error', () => {})
  channel.pipe(child.stdin!)
  child.stdout!.pipe(channel, { end: false })
  child.stderr!.pipe(channel.stderr, { end: false })
  child.once('close', (code, signal) => {
    if (!noExitStatus && signal) channel.exit(signal.replace('SIG', ''))
    else if (!noExitStatus) channel.exit(code ?? 0)
    channel.end()
  })
}

interface Proxy {
  readonly port: number
  connections(): number
  cut(): void
  blackHole(): void
  close(): Promise<void>
}

async function faultyProxy(port: number, { dropConnections = 0 }: Faults): Promise<Proxy> {
  const sockets = new Set<Socket>()
  let connections = 0
  const proxy = createServer((clientSocket) => {
    connections++
    if (connections <= dropConnections) return void clientSocket.destroy()
    const serverSocket = dial(port, '127.0.0.1')
    for (const socket of [clientSocket, serverSocket]) {
      sockets.add(socket)
      socket.on('error', () => {})
      socket.setNoDelay(true)
    }
    clientSocket.pipe(serverSocket).pipe(clientSocket)
  })
  await listening(proxy)
  return {
    port: (proxy.address() as AddressInfo).port,
    connections: () => connections,
    cut: () => {
      for (const socket of sockets) socket.destroy()
    },
    blackHole: () => {
      for (const socket of sockets) {
        socket.unpipe()
        socket.removeAllListeners('data')
        socket.resume()
      }
    },
    close: () => new Promise((resolve) => proxy.close(() => resolve())),
  }
}

function listening(server: Server): Promise<void> {
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve()))
}
