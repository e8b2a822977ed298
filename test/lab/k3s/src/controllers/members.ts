import type { ServerContext } from '../api/context.js'
import { setCondition } from '../api/heartbeat.js'
import { changeObject, getObject, listObjects } from '../api/objects.js'
import { type KubeObject, nodes } from '../api/resources.js'
import { activeFault, knobs } from '../core/faults.js'
import { log } from '../core/log.js'
import { etcdMinor, etcdVersionKey } from '../store/etcdVersion.js'
import { memberNumber } from '../store/identity.js'
import { type Member, membersKey, removedIds, removedKey, removeMemberProblem } from '../store/members.js'
import { localKv, memberList } from '../store/store.js'
import { holdsLease } from './lease.js'

const removeAnnotation = 'etcd.k3s.cattle.io/remove'
const removedAnnotation = 'etcd.k3s.cattle.io/removed-node-name'

/** Manages etcd members as k3s does: the leader promotes learners and reports their status, the lease holder removes members. */
export async function reconcileMembers(context: ServerContext): Promise<void> {
  if (context.store.kind !== 'etcd') return
  for (const member of memberList(context.store)) {
    if (member.learner && mayPromote(context, member))
      await updateMember(context, { ...member, learner: false })
    else await reportVoterStatus(context, member)
  }
  await recordEtcdVersion(context)
  if (await holdsLease(context)) await reconcileRemovals(context)
}

/** Removes members whose Node was deleted or is annotated for removal. A member that never had a Node is kept. */
async function reconcileRemovals(context: ServerContext): Promise<void> {
  for (const member of memberList(context.store)) {
    const node = getObject(localKv(context.store), nodes, undefined, member.nodeName)
    if (node === undefined && member.registered === true) await remove(context, member)
    else if (node?.metadata.annotations?.[removeAnnotation] === 'true')
      await removeAnnotated(context, member, node)
    else if (node !== undefined && member.registered !== true)
      await updateMember(context, { ...member, registered: true })
  }
  await finishRemovals(context)
}

/** Annotates the Node of a former leader as removed, as k3s does. A leader that removes itself cannot write the annotation. */
async function finishRemovals(context: ServerContext): Promise<void> {
  for (const node of listObjects(localKv(context.store), nodes)) {
    const { annotations = {}, name } = node.metadata
    const isMember = memberList(context.store).some((member) => member.nodeName === name)
    if (annotations[removeAnnotation] === 'true' && !isMember)
      await markRemoved(context, name, annotations['etcd.k3s.cattle.io/node-name'] ?? name)
  }
}

/** Raises the etcd storage version once all members run a newer minor version. */
async function recordEtcdVersion(context: ServerContext): Promise<void> {
  const kv = localKv(context.store)
  const minors = memberList(context.store).map(({ nodeName }) => {
    const release = getObject(kv, nodes, undefined, nodeName)?.status?.nodeInfo?.kubeletVersion
    return release === undefined ? 0 : etcdMinor(String(release))
  })
  const lowestMinor = Math.min(...minors)
  if (lowestMinor > Number(kv.data.get(etcdVersionKey)?.value ?? 0))
    await context.store.txn({ set: { [etcdVersionKey]: lowestMinor } })
}

function mayPromote(context: ServerContext, member: Member): boolean {
  const fault = activeFault('promotion', member.nodeName)
  if (fault !== undefined && fault.mode !== 'slow') return false
  const wait = knobs().promotionMs + (fault?.ms ?? 0)
  return Date.now() - member.since >= wait && context.store.replica.hasCaughtUp(member.id)
}

async function updateMember(context: ServerContext, member: Member): Promise<void> {
  const mod = localKv(context.store).data.get(membersKey)?.mod ?? 0
  const value = memberList(context.store).map((item) => (item.id === member.id ? member : item))
  await context.store.txn({ guards: { [membersKey]: mod }, set: { [membersKey]: value } })
  if (!member.learner) log('info', `etcd: member ${member.name} is a voter`)
}

/** Removes a member. If that would break the quorum, returns the reason instead. */
async function remove(context: ServerContext, member: Member): Promise<string | undefined> {
  const all = memberList(context.store)
  const problem = removeMemberProblem(all, context.store.replica.live(), member.id)
  if (problem !== undefined) {
    warnOnce(`failed to remove etcd member ${member.name}: ${problem}`)
    return problem
  }
  const kv = localKv(context.store)
  const mod = kv.data.get(membersKey)?.mod ?? 0
  const rest = all.filter((item) => item.id !== member.id)
  log(
    'info',
    `Removing name=${member.name} id=${memberNumber(member.id)} address=${member.address} from etcd`,
  )
  await context.store.txn({
    guards: { [membersKey]: mod },
    set: { [membersKey]: rest, [removedKey]: [...removedIds(kv), member.id] },
  })
  return undefined
}

/** Removes an annotated member. The last voter cannot leave, so its annotation is cleared and may be set again. */
async function removeAnnotated(context: ServerContext, member: Member, node: KubeObject): Promise<void> {
  const voters = memberList(context.store).filter((item) => !item.learner)
  const problem = await remove(context, member)
  if (problem === undefined) return markRemoved(context, node.metadata.name, member.name)
  if (voters.length > 1) return
  log('error', `etcd member removal rejected, clearing remove annotation: ${problem}`)
  await changeAnnotations(context, node.metadata.name, { [removeAnnotation]: undefined })
}

/** Marks a Node as removed from etcd, and deletes its member name and address annotations until it joins again. */
async function markRemoved(context: ServerContext, node: string, member: string): Promise<void> {
  await changeAnnotations(context, node, {
    [removeAnnotation]: undefined,
    [removedAnnotation]: member,
    'etcd.k3s.cattle.io/node-name': undefined,
    'etcd.k3s.cattle.io/node-address': undefined,
  })
}

async function changeAnnotations(
  context: ServerContext,
  node: string,
  changes: Record<string, string | undefined>,
): Promise<void> {
  await changeObject(context.store, nodes, undefined, node, (old) => {
    const merged = { ...old.metadata.annotations, ...changes }
    const kept = Object.entries(merged).filter((entry): entry is [string, string] => entry[1] !== undefined)
    return { ...old, metadata: { ...old.metadata, annotations: Object.fromEntries(kept) } }
  })
}

async function reportVoterStatus(context: ServerContext, member: Member): Promise<void> {
  const node = getObject(localKv(context.store), nodes, undefined, member.nodeName)
  if (node === undefined) return
  const condition = member.learner
    ? {
        status: 'False',
        reason: 'MemberIsLearner',
        message: 'Node has not been promoted to voting member of the etcd cluster',
      }
    : { status: 'True', reason: 'MemberNotLearner', message: 'Node is a voting member of the etcd cluster' }
  const wanted = { type: 'EtcdIsVoter', ...condition }
  if (setCondition(node, wanted) === node) return
  await changeObject(context.store, nodes, undefined, node.metadata.name, (old) => setCondition(old, wanted))
}

let lastWarning = ''

function warnOnce(text: string): void {
  if (text !== lastWarning) log('warning', text)
  lastWarning = text
}
