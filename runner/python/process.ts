import { createRequire } from 'node:module'
import type { MessagePort, Worker } from 'node:worker_threads'
import { PluginError } from '../expression/plugins.js'

/** The timeout for a plugin call. It is long enough for a cloud inventory. */
const timeoutSeconds = 120

/** The worker thread's source. Expressions are synchronous, so a worker owns the process and wakes the main thread per line. */
const relay = `
const { workerData: { command, args, cwd, port, signal } } = require('node:worker_threads')
const child = require('node:child_process').spawn(command, args, { cwd })
const post = (message) => {
  port.postMessage(message)
  Atomics.add(signal, 0, 1)
  Atomics.notify(signal, 0)
}
let complaint = ''
child.stderr.on('data', (chunk) => { complaint = (complaint + chunk).slice(-2000) })
child.stdin.on('error', () => {})
child.on('error', (error) => post({ ended: error.message }))
child.on('close', (code, name) => {
  post({ ended: complaint.trim().split('\\n').at(-1) || name || 'exit code ' + code })
  port.close()
})
require('node:readline').createInterface({ input: child.stdout }).on('line', (line) => post({ line }))
port.on('message', ({ line, kills }) => {
  if (line !== undefined) return child.stdin.write(line + '\\n')
  child.stdin.end()
  if (kills) child.kill('SIGKILL')
  post({ ended: 'closed' })
})`

type Message = { readonly line: string } | { readonly ended: string }

/** A child process with a line-based request-reply protocol. It exits when its stdin closes, so it ends with tsplay. */
export class LineProcess {
  readonly #threads = createRequire(import.meta.url)(
    'node:worker_threads',
  ) as typeof import('node:worker_threads')
  readonly #signal = new Int32Array(new SharedArrayBuffer(4))
  readonly #port: MessagePort
  isOpen = true

  constructor(
    private readonly command: string,
    args: readonly string[],
    cwd: string,
  ) {
    const { port1, port2 } = new this.#threads.MessageChannel()
    const workerData = { command, args, cwd, port: port2, signal: this.#signal }
    const options = { eval: true, execArgv: [], workerData, transferList: [port2] }
    const worker: Worker = new this.#threads.Worker(relay, options)
    worker.unref()
    this.#port = port1
  }

  /** Sends a line and waits for the reply. @throws PluginError if the process has exited or times out */
  exchange(line: string): string {
    this.#port.postMessage({ line })
    const message = this.#receive(timeoutSeconds)
    if (message && 'line' in message) return message.line
    if (!message) this.close(true)
    this.isOpen = false
    throw new PluginError(
      message
        ? `${this.command} has ended: ${message.ended}`
        : `Python did not answer in ${timeoutSeconds} seconds`,
    )
  }

  close(kills = false): void {
    if (!this.isOpen) return
    this.isOpen = false
    this.#port.postMessage({ kills })
    this.#receive(5)
  }

  #receive(seconds: number): Message | undefined {
    for (;;) {
      const seen = Atomics.load(this.#signal, 0)
      const received = this.#threads.receiveMessageOnPort(this.#port)
      if (received) return received.message as Message
      if (Atomics.wait(this.#signal, 0, seen, seconds * 1000) === 'timed-out') return undefined
    }
  }
}
