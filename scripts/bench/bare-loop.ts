import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import ssh2 from 'ssh2'
import { type BareTask, bareTask } from './bare-scripts.js'
import type { Access, BenchHost } from './lib/inventory.js'
import type { MixTask } from './lib/mix-tasks.js'

/**
 * The baseline: a minimal ssh2 program that runs the task mix. It works on all hosts concurrently, with one connection and one
 * persistent `sh` per host, and sends each script when the previous one has finished. It has no playbook, validation, reporting,
 * timeouts or retries, and hosts do not wait for each other. It connects like tsplay: TCP_NODELAY, aes128-gcm, one key, and the
 * host key checked against known_hosts. Usage: `node bare-loop.js FILE`, where FILE contains a BareLoopInput as JSON.
 */
export interface BareLoopInput {
  readonly hosts: readonly BenchHost[]
  readonly access: Access
  readonly tasks: readonly MixTask[]
}

interface Shell {
  /** Runs a script and returns its stdout. @throws Error if the exit code is not 0 */
  run(script: string): Promise<string>
  close(): void
}

function openShell(host: BenchHost, { user, key, knownHosts }: Access): Promise<Shell> {
  const known = new Set(
    readFileSync(knownHosts, 'utf8')
      .split('\n')
      .map((line) => line.split(' ')[2]),
  )
  const client = new ssh2.Client()
  return new Promise((resolve, reject) => {
    client.once('error', reject)
    client.once('ready', () =>
      client.exec('/bin/sh', (error, channel) =>
        error ? reject(error) : resolve(persistentShell(client, channel)),
      ),
    )
    client.connect({
      sock: connect({ host: host.address, port: host.port, noDelay: true }),
      username: user,
      // Like tsplay, skip the `none` authentication method, which would cost a round trip.
      authHandler: ['publickey'],
      privateKey: readFileSync(key),
      hostVerifier: (hostKey: Buffer) => known.has(hostKey.toString('base64')),
      algorithms: { cipher: ['aes128-gcm@openssh.com'], serverHostKey: ['ssh-ed25519'] },
    })
  })
}

function persistentShell(client: ssh2.Client, channel: ssh2.ClientChannel): Shell {
  const mark = randomBytes(16).toString('hex')
  const end = new RegExp(`${mark} (\\d+)\n$`)
  let output = ''
  let settle: ((text: string, code: number) => void) | undefined
  channel.stderr.resume()
  channel.on('data', (chunk: Buffer) => {
    output += chunk.toString('utf8')
    const match = end.exec(output)
    if (!match) return
    const text = output.slice(0, match.index)
    output = ''
    settle?.(text, Number(match[1]))
  })
  return {
    run: (script) =>
      new Promise((resolve, reject) => {
        settle = (text, code) =>
          code === 0 ? resolve(text) : reject(new Error(`${code}: ${script}\n${text}`))
        channel.write(`(\n${script}\n) </dev/null\necho ${mark} $?\n`)
      }),
    close: () => client.end(),
  }
}

async function runHost(host: BenchHost, access: Access, tasks: readonly BareTask[]): Promise<number> {
  const shell = await openShell(host, access)
  let changed = 0
  for (const task of tasks) {
    const change = task.apply(await shell.run(task.probe))
    if (change === undefined) continue
    await shell.run(change)
    changed++
  }
  shell.close()
  return changed
}

const input = JSON.parse(readFileSync(process.argv[2]!, 'utf8')) as BareLoopInput
const tasks = input.tasks.map(bareTask)
const changes = await Promise.all(input.hosts.map((host) => runHost(host, input.access, tasks)))
for (const [index, changed] of changes.entries())
  console.log(`${input.hosts[index]!.name} : ok=${tasks.length} changed=${changed}`)
