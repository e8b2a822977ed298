import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { Dirs } from '../api/context.js'
import type { Config } from '../config/config.js'
import { readText, writeFile, writeIfChanged } from '../core/files.js'
import { Fatal } from '../core/log.js'
import { formatToken, parseToken } from '../core/tokens.js'
import { configuredToken } from '../node/access.js'
import { serverPassword } from './users.js'

/**
 * Returns the cluster secret: from the configuration, or else from an earlier start, or else a new random one. Ignores a CA hash
 * in the token, which matters only when joining. @throws Fatal if the token is malformed
 */
export function serverSecret(config: Config, dirs: Dirs): string {
  // A reset creates its users before it reads the datastore, so it uses cred/passwd instead of server/token.
  const storedSecret = config.bool('cluster-reset')
    ? serverPassword(dirs.server)
    : readText(path.join(dirs.server, 'token'))?.trim()
  const text = configuredToken(config) ?? storedSecret
  if (text === undefined) return randomBytes(16).toString('hex')
  const password = passwordOf(text)
  if (password === undefined)
    throw new Fatal(
      'preparing server: failed to normalize server token; must be in format K10<CA-HASH>::<USERNAME>:<PASSWORD> or <PASSWORD>',
    )
  return password
}

function passwordOf(text: string): string | undefined {
  try {
    const token = parseToken(text)
    return token.bootstrap === undefined ? token.password : undefined
  } catch {
    return undefined
  }
}

/** Writes server/token, node-token and agent-token. */
export function writeTokenFiles(dirs: Dirs, secret: string, agentSecret: string | undefined): void {
  const ca = readText(path.join(dirs.tls, 'server-ca.crt')) ?? ''
  const file = (name: string): string => path.join(dirs.server, name)
  writeIfChanged(file('token'), `${formatToken(ca, 'server', secret)}\n`)
  link(file('node-token'), file('token'))
  if (agentSecret === undefined) link(file('agent-token'), file('token'))
  else {
    if (fs.lstatSync(file('agent-token'), { throwIfNoEntry: false })?.isSymbolicLink())
      fs.rmSync(file('agent-token'))
    writeFile(file('agent-token'), `${formatToken(ca, 'node', agentSecret)}\n`)
  }
}

function link(name: string, target: string): void {
  fs.rmSync(name, { force: true })
  fs.symlinkSync(target, name)
}
