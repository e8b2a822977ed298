import type { Remote } from '../../session/channel.js'
import type { DialerOptions } from '../dialer.js'
import type { Route } from '../route.js'
import { type Control, keeperLost, openControl } from './control.js'
import { canKeep, fingerprint, withAbsolutePaths } from './fingerprint.js'
import { LeasedRemote } from './leased-remote.js'
import { type Notice, toFailure } from './protocol.js'
import { keeperSocket, startKeeper } from './start.js'

/** A run's client for the keeper, the background process that keeps connections open between runs. */
export interface KeeperClient {
  /**
   * Leases a connection for this run's exclusive use. Returns undefined if the run must connect directly instead.
   * @throws ConnectError if the login fails
   */
  lease(route: Route): Promise<Remote | undefined>
  close(): Promise<void>
}

/** The connection limit. Each connection uses several file descriptors in both the run and the keeper. */
const maxConnections = 256

export function keeperClient(idleMs: number, { ask, warn }: DialerOptions): KeeperClient {
  const remotes = new Map<string, LeasedRemote>()
  let opened: Promise<Control | undefined> | undefined

  const answerPrompt = async (question: number, prompt: string): Promise<void> => {
    const reply =
      ask?.(prompt, { private: true }) ?? Promise.reject(new Error('there is no terminal to ask on'))
    const result = await reply.then(
      (text) => ({ text }),
      (error) => ({ error: toFailure(error) }),
    )
    const control = await opened
    control?.post({ type: 'answer', question, ...result })
  }
  const onNotice = (notice: Notice): void => {
    if (notice.type === 'warning') warn(notice.text)
    if (notice.type === 'lost') remotes.get(notice.lease)?.markLost(notice.reason)
    if (notice.type === 'question') void answerPrompt(notice.question, notice.text)
  }
  const open = async (): Promise<Control> => {
    const path = keeperSocket()
    const control =
      (await openControl(path, onNotice)) ?? (await startKeeper(path).then(() => openControl(path, onNotice)))
    if (!control) throw new Error('the background process did not start')
    void control.closed.then(() => {
      opened = Promise.resolve(undefined)
      for (const remote of remotes.values()) remote.abandon(keeperLost)
    })
    return control
  }

  return {
    async lease(given) {
      if (!canKeep(given)) return undefined
      opened ??= open().catch((error: Error) => void warn(`connections are not kept: ${error.message}`))
      const control = await opened
      if (!control || remotes.size >= maxConnections) return undefined
      const route = withAbsolutePaths(given)
      const remote = new LeasedRemote(control)
      remotes.set(remote.lease, remote)
      try {
        await remote.open({ route, fingerprint: fingerprint(route), idleMs })
        return remote
      } catch (error) {
        remotes.delete(remote.lease)
        throw error
      }
    },
    close: async () => (await opened)?.close(),
  }
}
