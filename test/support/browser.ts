import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable, Writable } from 'node:stream'

/** The Chromium executable from `CHROMIUM` or PATH, or undefined if none is installed. */
export const chromium = ['chromium', 'chromium-browser', 'google-chrome', process.env.CHROMIUM ?? '']
  .reverse()
  .find((name) => name !== '' && spawnSync(name, ['--version']).status === 0)

const quietFlags = [
  '--headless',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--window-size=1300,1000',
]

/** A page in a dedicated browser, controlled over a pipe so that no port is opened. */
export interface Page {
  /** Evaluates an expression in the page. */
  evaluate(expression: string): Promise<unknown>
  close(): void
}

export async function openPage(url: string): Promise<Page> {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-browser-'))
  const sandbox = process.getuid?.() === 0 ? ['--no-sandbox'] : []
  const args = [
    ...quietFlags,
    ...sandbox,
    '--remote-debugging-pipe',
    `--user-data-dir=${folder}`,
    'about:blank',
  ]
  const browser = spawn(chromium!, args, {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
    // Use a new process group, so that close() also kills the helper processes that write to the profile directory.
    detached: true,
  })
  const send = createSender(browser)
  const { targetInfos } = await send('Target.getTargets')
  const { targetId } = targetInfos.find((target: { type: string }) => target.type === 'page')
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true })
  await send('Page.navigate', { url }, sessionId)
  const evaluate = async (expression: string): Promise<unknown> => {
    const { result } = await send('Runtime.evaluate', { expression, returnByValue: true }, sessionId)
    return result.value
  }
  while ((await evaluate('location.href + document.readyState')) !== `${url}complete`)
    await new Promise((resolve) => setTimeout(resolve, 20))
  return {
    evaluate,
    close() {
      browser.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
      process.kill(-browser.pid!, 'SIGKILL')
    },
  }
}

// biome-ignore lint/suspicious/noExplicitAny: DevTools responses are untyped.
type Send = (method: string, params?: object, sessionId?: string) => Promise<any>

/** Implements the DevTools pipe protocol: NUL-terminated JSON messages on file descriptors 3 and 4. */
function createSender(browser: ChildProcess): Send {
  const [input, output] = [browser.stdio[3] as Writable, browser.stdio[4] as Readable]
  const pendingCalls = new Map<number, (answer: object) => void>()
  let text = ''
  output.setEncoding('utf8').on('data', (chunk: string) => {
    const parts = (text + chunk).split('\0')
    text = parts.pop() ?? ''
    for (const part of parts) {
      const { id, result, error } = JSON.parse(part)
      pendingCalls.get(id)?.(result ?? error)
    }
  })
  let lastId = 0
  return (method, params = {}, sessionId) =>
    new Promise((resolve) => {
      const id = ++lastId
      pendingCalls.set(id, resolve)
      input.write(`${JSON.stringify({ id, method, params, sessionId })}\0`)
    })
}
