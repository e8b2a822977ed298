import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import ssh2 from 'ssh2'
import { isAuthorized, sshKeyPair } from './ssh-key-pair.js'

/** A temporary host for the warm-up: an in-process SSH server that runs commands as the current user. */
export interface WarmUpHost {
  /** The inventory variables for connecting to the host. */
  readonly variables: Readonly<Record<string, unknown>>
  close(): void
}

/** Starts the SSH server, and writes the client key and known_hosts to `folder`. */
export async function openWarmUpHost(folder: string): Promise<WarmUpHost> {
  const hostKeys = sshKeyPair()
  const login = sshKeyPair()
  const server = new ssh2.Server({ hostKeys: [hostKeys.private] }, (client) => {
    client.on('authentication', (context) =>
      isAuthorized(context, login.public) ? context.accept() : context.reject(['publickey']),
    )
    client.on('session', (accept) => {
      accept().on('exec', (acceptExec, _, { command }) => {
        const channel = acceptExec()
        // The warm-up changes only its own directory, so it must not take the host lock of this machine.
        const env = { ...process.env, TSPLAY_LOCK_DIR: folder }
        const child = spawn('/bin/sh', ['-c', command], { stdio: 'pipe', env })
        child.stdin.on('error', () => {})
        channel.pipe(child.stdin)
        child.stdout.pipe(channel, { end: false })
        child.stderr.pipe(channel.stderr, { end: false })
        child.once('close', (code) => {
          channel.exit(code ?? 1)
          channel.end()
        })
      })
    })
    client.on('error', () => {})
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const [identity, knownHosts] = [join(folder, 'identity'), join(folder, 'known_hosts')]
  writeFileSync(identity, login.private, { mode: 0o600 })
  writeFileSync(knownHosts, `[127.0.0.1]:${port} ${hostKeys.public}\n`)
  return {
    variables: {
      ansible_host: '127.0.0.1',
      ansible_port: port,
      ansible_user: userInfo().username,
      ansible_ssh_private_key_file: identity,
      ansible_ssh_common_args: `-F none -o IdentitiesOnly=yes -o UserKnownHostsFile=${knownHosts}`,
    },
    close: () => server.close(),
  }
}
