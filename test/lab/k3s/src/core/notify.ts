import { execFile } from 'node:child_process'
import { knobs } from './faults.js'
import { log } from './log.js'

let readyAt = Number.POSITIVE_INFINITY

/** Simulates the parts of k3s that start only after it has reported readiness. @throws Error until they have started */
export function requireCore(): void {
  if (Date.now() - readyAt < knobs().coreMs) throw new Error('runtime core not ready')
}

/** Reports readiness to systemd. systemd-notify sends the message on behalf of its parent, which is this process. */
export function notifyReady(): void {
  readyAt = Date.now()
  if (process.env.NOTIFY_SOCKET === undefined) return
  execFile('systemd-notify', ['--ready'], { timeout: 5000 }, (error) => {
    if (error !== null) log('error', `systemd-notify: ${error.message}`)
  })
}

/** Calls `stop` on SIGTERM or SIGINT, then exits within 300 ms. */
export function onStop(stop: () => Promise<void> | void): void {
  const end = (): void => {
    log('info', 'Shutdown request received')
    setTimeout(() => process.exit(0), 300).unref()
    void Promise.resolve()
      .then(stop)
      .finally(() => setImmediate(() => process.exit(0)))
  }
  process.once('SIGTERM', end)
  process.once('SIGINT', end)
}
