import type { Duplex } from 'node:stream'
import type { Client } from 'ssh2'
import { ConnectError, type Target } from '../transport.js'
import { connectError } from './errors.js'
import type { Settings } from './settings.js'

/** A reference to an open, shared jump host connection. Each user must call `release` once. */
export interface Hop {
  readonly client: Client
  readonly settings: Settings
  release(): void
}

/** A reference-counted pool of jump host connections. A connection closes when its last user releases it. */
export interface HopPool {
  /** @throws ConnectError if connecting to the jump host fails */
  acquire(key: string, open: () => Promise<OpenHop>): Promise<Hop>
}

export interface OpenHop {
  readonly client: Client
  readonly settings: Settings
}

interface SharedHop {
  readonly opened: Promise<OpenHop>
  users: number
}

export function createHopPool(): HopPool {
  const open = new Map<string, SharedHop>()
  return {
    async acquire(key, connect) {
      const shared = open.getOrInsertComputed(key, () => ({ opened: connect(), users: 0 }))
      shared.users++
      const forget = (): void => {
        if (open.get(key) === shared) open.delete(key)
      }
      try {
        const hop = await shared.opened
        hop.client.once('close', forget)
        let isHeld = true
        const release = (): void => {
          if (!isHeld) return
          isHeld = false
          if (--shared.users > 0) return
          forget()
          hop.client.end()
        }
        return { client: hop.client, settings: hop.settings, release }
      } catch (error) {
        forget()
        throw error
      }
    },
  }
}

/**
 * Returns the last jump host of a target as a separate target. As in ssh, it does not inherit the destination's options,
 * only the config file and the preceding hops.
 */
export function hopTarget(target: Target, settings: Settings): Target {
  const before = settings.jumps.slice(0, -1)
  const hop = parseHop(settings.jumps.at(-1)!, target.name)
  return {
    name: hop.host,
    connection: 'ssh',
    address: hop.host,
    port: hop.port,
    user: hop.user,
    identityFiles: [],
    hostKeyPolicy: target.hopHostKeyPolicy,
    demandsKnownKey: target.demandsKnownKey,
    acceptedHostKeys: target.acceptedHostKeys,
    hopHostKeyPolicy: target.hopHostKeyPolicy,
    sshArgs:
      before.length === 0 ? [] : [{ keyword: 'proxyjump', words: [before.join(',')], place: target.name }],
    configFile: target.configFile,
  }
}

/** Parses `[user@]host[:port]` or `ssh://…`. An IPv6 address may be in brackets. */
function parseHop(
  text: string,
  name: string,
): { host: string; port: number | undefined; user: string | undefined } {
  const rule =
    /^(?:ssh:\/\/)?(?:(.+)@)?(?:\[([^\]]+)\]|([^:@/[\]]+|[^@/[\]]*:[^@/[\]]*:[^@/[\]]*))(?::(\d{1,5}))?\/?$/
  const match = rule.exec(text)
  const host = match?.[2] ?? match?.[3]
  if (!host) throw new ConnectError('config', `the jump host '${text}' of ${name} is not [user@]host[:port]`)
  return { host, port: match?.[4] === undefined ? undefined : Number(match[4]), user: match?.[1] }
}

/** Opens a forwarded connection from the jump host to the next host. @throws ConnectError */
export function forward(hop: Hop, settings: Settings, timeoutMs: number): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const timeout = Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' })
    const timer = setTimeout(() => reject(connectError(settings, timeout)), Math.max(timeoutMs, 1))
    const onClose = (): void => {
      clearTimeout(timer)
      reject(new ConnectError('proxy', `the connection to the jump host ${hop.settings.name} was lost`))
    }
    hop.client.once('close', onClose)
    hop.client.forwardOut('127.0.0.1', 0, settings.address, settings.port, (error, channel) => {
      clearTimeout(timer)
      hop.client.removeListener('close', onClose)
      if (error) reject(forwardError(error, hop, settings))
      // A jump host reports only the end of the input. ssh2 then stops its keepalives, and would wait forever for `close`.
      else resolve(channel.once('end', () => channel.close()))
    })
  })
}

/** In RFC 4254, reason 1 means that forwarding is prohibited. Any other reason is treated as a failure to connect. */
function forwardError(error: Error & { reason?: unknown }, hop: Hop, settings: Settings): ConnectError {
  const where = `${settings.address} port ${settings.port}`
  if (error.reason === 1 || /prohibited/i.test(error.message))
    return new ConnectError(
      'proxy',
      `the jump host ${hop.settings.name} does not forward to ${where}`,
      'check AllowTcpForwarding and PermitOpen in its sshd_config',
    )
  return new ConnectError(
    'refused',
    `the jump host ${hop.settings.name} cannot connect to ${where} (${error.message})`,
    'check that sshd runs there and listens on that port',
  )
}
