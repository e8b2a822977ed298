import fs from 'node:fs'
import path from 'node:path'
import { applyFault } from '../core/faults.js'
import { log, reason, shutDown, sleep } from '../core/log.js'
import type { Member } from './members.js'
import type { RaftReply } from './messages.js'
import type { PeerClient } from './peer.js'
import type { Raft } from './raft.js'

/** The parameters of a join. `self` is the joining member. */
export interface JoinOptions {
  dbDir: string
  self: Member
  fetchMembers: () => Promise<Member[]>
  client: PeerClient
  raft: Raft
}

const retryableErrors = /too many learner|unhealthy cluster/

/** Joins as a learner and waits for the cluster state, retrying until accepted. Exits on a duplicate name, as k3s does. */
export async function joinMembers({ dbDir, self, fetchMembers, client, raft }: JoinOptions): Promise<void> {
  await applyFault('join', self.nodeName)
  const selfEntry = `${self.name}=https://${self.address}:2380`
  for (;;) {
    try {
      const members = await fetchMembers()
      const names = members.map((member) => `${member.name}=https://${member.address}:2380`)
      log('info', `Adding member ${selfEntry} to etcd cluster [${names.join(' ')}]`)
      await requestJoin(members, client, self)
      break
    } catch (error) {
      const text = reason(error)
      if (text.includes('duplicate node name')) {
        fs.rmSync(path.join(dbDir, 'etcd', 'name'), { force: true })
        shutDown(`etcd cluster join failed: ${text}`)
      }
      if (retryableErrors.test(text))
        log('info', `Waiting for other members to finish joining etcd cluster: ${text}`)
      else if (text.includes('MemberList'))
        log('info', `Waiting to retrieve etcd cluster member list: ${text}`)
      else log('info', `Retrying etcd cluster join: ${text}`)
      await sleep(1000)
    }
  }
  for (let waited = 0; raft.kv.rev === 0; waited += 20) {
    if (waited % 5000 === 0 && waited > 0)
      log('info', 'Failed to test etcd connection: failed to get etcd status: context deadline exceeded')
    await sleep(20)
  }
}

/** Sends the join request to each member until the leader accepts it. Otherwise, throws the leader's error if there is one. */
async function requestJoin(members: Member[], client: PeerClient, self: Member): Promise<void> {
  const problems: string[] = []
  for (const member of members) {
    try {
      await client.callClientPort(member.address, '/health', {}, 2000)
      const reply = await client.call<RaftReply>(member.address, '/members', self, 5000)
      if (reply.ok) return
      problems.push(reply.error ?? 'etcdserver: request timed out')
    } catch (error) {
      problems.push(reason(error))
    }
  }
  throw new Error(problems.find((text) => !text.includes('not leader')) ?? 'etcdserver: no leader')
}
