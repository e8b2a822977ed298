import { createHash, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { readText, writeFile } from '../core/files.js'
import type { Member } from './members.js'

/** Tells clusters apart: after a reset, members of the old one must not talk to the new one. */
export const clusterKey = '/cluster-id'

export function newClusterId(): string {
  return randomBytes(8).toString('hex')
}

/** The member's name, kept in the datastore's directory: the node's name and eight hexadecimal digits. */
function memberName(dbDir: string, nodeName: string): string {
  const file = path.join(dbDir, 'etcd', 'name')
  const known = readText(file)
  if (known !== undefined) return known
  const name = `${nodeName}-${randomBytes(4).toString('hex')}`
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  writeFile(file, name)
  return name
}

/** This server as a member, a learner where it joins others. */
export function thisMember(dbDir: string, nodeName: string, address: string, learner = false): Member {
  const id = memberName(dbDir, nodeName)
  return { id, name: id, nodeName, address, learner, since: Date.now() }
}

/** The number by which etcd itself knows a member. */
export const memberNumber = (id: string): string =>
  createHash('sha256').update(id).digest().readBigUInt64BE().toString()
