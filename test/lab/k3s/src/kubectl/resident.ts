import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import net from 'node:net'
import { hostPath, writeIfChanged } from '../core/files.js'
import { CommandError } from '../core/log.js'
import { apply } from './apply.js'
import { openConnection } from './connection.js'
import { annotate, label, patch } from './edit.js'
import { parseArgs } from './flags.js'
import { apiResources, get } from './get.js'

/** Only idempotent commands, so that the launcher can repeat a command whose reply was lost. */
const verbs = new Map([
  ['get', get],
  ['api-resources', apiResources],
  ['apply', apply],
  ['annotate', annotate],
  ['label', label],
  ['patch', patch],
])

/** These flags need the caller's files, lifetime or network connection. */
const localFlags = ['kubeconfig', 'server', 'watch']

/** Returns the reply to a command, or '' if it needs a process of its own. */
async function replyTo(argv: readonly string[], stdin: string): Promise<string> {
  const { words, flags } = parseArgs(argv)
  const run = verbs.get(words[0] ?? '')
  if (run === undefined || localFlags.some((name) => flags.has(name))) return ''
  if (flags.get('filename')?.some((name) => name !== '-' || stdin === '')) return ''
  const args = { words: words.slice(1), flags }
  let code = 0
  let stdout = ''
  let stderr = ''
  try {
    await run(await openConnection(args), args, {
      readStdin: () => stdin,
      stdout: { write: (text) => (stdout += text) },
      stderr: { write: (text) => (stderr += text) },
    })
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    code = error.code
    stderr += `${error.message}\n`
  }
  return `${code} ${Buffer.byteLength(stdout)} ${Buffer.byteLength(stderr)}\n${stdout}${stderr}`
}

/**
 * Runs kubectl's commands for launcher.sh. They use the kubeconfig and the API as any other call does. A request has the key, stdin,
 * the number of arguments and the arguments, each ended by NUL. Only root can read the key. Returns a function that stops the listener.
 */
export function serveKubectl(): () => void {
  const file = hostPath('/run/k3s/standin-kubectl')
  const key = randomUUID()
  const server = net.createServer((socket) => {
    let request = ''
    socket.on('error', () => socket.destroy())
    socket.setEncoding('utf8').on('data', async (chunk) => {
      request += chunk
      const [givenKey, stdin = '', count, ...argv] = request.split('\0').slice(0, -1)
      if (argv.length !== Number(count)) return
      socket.end(givenKey === key ? await replyTo(argv, stdin).catch(() => '') : '')
    })
  })
  server.listen(0, '127.0.0.1', () =>
    writeIfChanged(file, `${(server.address() as net.AddressInfo).port} ${key}\n`),
  )
  return () => {
    fs.rmSync(file, { force: true })
    server.close()
  }
}
