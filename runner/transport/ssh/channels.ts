import type { Client, ClientChannel, ExecOptions } from 'ssh2'
import type { Channel, ChannelEnd, Remote } from '../session/channel.js'
import { ConnectError } from '../transport.js'
import type { RawError } from './errors.js'

/** Wraps an authenticated client in a `Remote`. With `forwardAgent`, programs can use the controller's ssh-agent. */
export function sshRemote(client: Client, forwardAgent: boolean, deadAfterSeconds?: number): Remote {
  let lost: string | undefined
  let agentForward = forwardAgent
  client.on('error', (error) => {
    lost ??= (error as RawError).level === 'client-timeout' ? 'the host stopped answering' : error.message
  })
  const closed = new Promise<void>((resolve) => {
    client.once('close', () => {
      lost ??= 'the connection was lost'
      resolve()
    })
  })
  /** Starts a command. Input cannot be sent with it, because sshd grants no window until the program has started. */
  const start = (command: string): Promise<Channel> =>
    new Promise((resolve, reject) => {
      if (lost !== undefined) return reject(new ConnectError('closed', lost))
      const onClose = (): void => reject(new ConnectError('closed', lost ?? 'the connection was lost'))
      client.once('close', onClose)
      try {
        client.exec(command, { agentForward } as ExecOptions, (error, channel) => {
          client.removeListener('close', onClose)
          if (!error) return resolve(sshChannel(channel))
          reject(lost === undefined ? refusedChannel(error) : new ConnectError('closed', lost))
        })
      } catch {
        // ssh2 throws if the host has disconnected but `close` has not been emitted yet.
        onClose()
      }
    })
  return {
    exec: async (command) => {
      try {
        return await start(command)
      } catch (error) {
        if (!agentForward || !/agent forwarding/.test((error as Error).message)) throw error
        // As ssh does, continue without the agent if the host refuses forwarding.
        agentForward = false
        return start(command)
      }
    },
    lostReason: () => lost,
    deadAfterSeconds,
    close: async () => {
      client.end()
      const timer = setTimeout(() => client.destroy(), 2000)
      await closed
      clearTimeout(timer)
    },
  }
}

function refusedChannel(error: Error): ConnectError {
  return new ConnectError(
    'shell',
    `the host refuses another session on this connection (${error.message})`,
    'check MaxSessions in sshd_config',
  )
}

/** ssh2 emits `exit` for the status and `close` for the end of output. A lost connection emits only `close`. */
function sshChannel(channel: ClientChannel): Channel {
  let end: ChannelEnd = { code: null, signal: null }
  channel.on('exit', (code: number | null, signal?: string) => {
    end = { code: code ?? null, signal: signal ?? null }
  })
  return {
    stdin: channel,
    stdout: channel,
    stderr: channel.stderr,
    ended: new Promise((resolve) => channel.once('close', () => resolve(end))),
    close: () => channel.close(),
    signal: (name) => channel.signal(name),
  }
}
