import { randomBytes } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { applyFault } from '../core/faults.js'
import { parseToken } from '../core/tokens.js'
import { saveShared } from './bootstrap.js'
import { writeTokenFiles } from './tokens.js'
import { writeUsers } from './users.js'

/** Re-encrypts the shared files with a new token. The caller is already authenticated. Other servers need a restart. */
export async function rotateToken(context: ServerContext, body: { newToken?: string }): Promise<null> {
  await applyFault('token-rotate', context.nodeName)
  const given = body.newToken ?? ''
  context.token = given === '' ? randomBytes(16).toString('hex') : parseToken(given).password
  writeUsers(context.dirs.server, context.token, context.agentToken)
  writeTokenFiles(context.dirs, context.token, context.agentToken)
  await saveShared(context, true)
  return null
}
