import { createHash, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { readText, writeFile } from '../core/files.js'
import type { Member } from './members.js'

/** The key of the cluster ID. After a reset, it keeps members of the old cluster from talking to the new one. */
export const clusterKey = '/cluster-id'

export function newClusterId(): string {
  return randomBytes(8).toString('hex')
}

/** Returns the member name: the node name and eight hex digits. It is generated once and stored in the etcd directory. */
function memberName(dbDir: string, nodeName: string): string {
  const file = path.join(dbDir, 'etcd', 'name')
  const known = readText(file)
  if (known !== undefined) return known
  const name = `${nodeName}-${randomBytes(4).toString('hex')}`
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  writeFile(file, name)
  return name
}

/** Returns the member record of this server. A server that joins a cluster starts as a learner. */
export function localMember(dbDir: string, nodeName: string, address: string, learner = false): Member {
  const id = memberName(dbDir, nodeName)
  return { id, name: id, nodeName, address, learner, since: Date.now() }
}

/** Derives the numeric ID that etcd uses for a member. */
export const memberNumber = (id: string): string =>
  createHash('sha256').update(id).digest().readBigUInt64BE().toString()
