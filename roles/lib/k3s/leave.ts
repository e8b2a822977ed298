import { ModuleFailure } from 'tsplay'
import { create, patch, remove } from '../kubernetes/api/change.js'
import type { Node } from '../kubernetes/api/kinds.js'
import { find, onFailure } from '../kubernetes/api/list.js'
import type { Client } from '../kubernetes/client.js'
import { poll } from '../kubernetes/readiness.js'
import { selectorOf } from './agent-credential.js'
import { etcdAnnotation, etcdLabel, hasMember } from './node-list.js'

export interface Leaver {
  readonly name: string
  /** The etcd member of an agentless server. */
  readonly member: { readonly name: string; readonly address: string } | null
  /** Whether the join token stays, because the new host of the node has it already. */
  readonly keepsToken: boolean
}

const namespace = 'kube-system'

const readNode = (client: Client, name: string): Promise<Node | undefined> =>
  find(client, 'nodes', name, { fields: ['metadata.labels', 'metadata.annotations'] })

/** k3s removes an etcd member only through its Node, so an agentless server gets a temporary one. */
const temporaryNode = (name: string, member: NonNullable<Leaver['member']>) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: {
    name,
    labels: { [etcdLabel]: 'true', 'kubernetes.io/hostname': name },
    annotations: {
      [etcdAnnotation('node-name')]: member.name,
      [etcdAnnotation('node-address')]: member.address,
    },
  },
  spec: { unschedulable: true, taints: [{ key: 'tsplay.dev/removed', effect: 'NoExecute' }] },
})

/**
 * Asks k3s to remove the etcd member of a node, and waits until it has recorded that. k3s drops the request if etcd refuses,
 * which happens briefly after another member has started, so the request is repeated.
 */
async function removeMember(client: Client, name: string, seconds: number): Promise<void> {
  const key = etcdAnnotation('remove')
  const request = (value: 'true' | null) =>
    patch(client, 'nodes', { names: [name] }, { metadata: { annotations: { [key]: value } } })
  const isRemoved = async (): Promise<boolean> => {
    const node = await readNode(client, name)
    if (node === undefined || !hasMember(node)) return true
    if (node.metadata.annotations?.[key] === undefined) await request('true')
    return false
  }
  const wait = { wait_timeout: seconds, wait_sleep: 0.5 }
  const result = await poll(client.host, wait, isRemoved, Boolean).catch(onFailure((cause) => `: ${cause}`))
  if (result === true) return
  await request(null).catch(onFailure(() => {}))
  throw new ModuleFailure(`its etcd member was not removed within ${seconds} s${result || ''}`)
}

/**
 * Removes a node from k3s: its join token, its etcd member, its Node and its password, in that order. A run may end between
 * any two requests, so each can be repeated.
 * @param seconds the time limit for the removal of the member, and again of the Node
 * @throws ModuleFailure if the node stays
 */
export async function leave(
  client: Client,
  { name, member, keepsToken }: Leaver,
  seconds: number,
): Promise<'gone' | 'absent'> {
  const deleteNode = () => remove({ ...client, timeout: seconds }, 'nodes', { names: [name], waits: true })
  const deletePassword = () => remove(client, 'secrets', { names: [`${name}.node-password.k3s`], namespace })
  const node = await readNode(client, name)
  if (!keepsToken) await remove(client, 'secrets', { labelSelector: selectorOf(name), namespace })
  if (node === undefined) {
    if (member === null) return (await deletePassword()) ? 'gone' : 'absent'
    await create(client, [temporaryNode(name, member)])
  }
  try {
    if (node === undefined || hasMember(node)) await removeMember(client, name, seconds)
  } catch (error) {
    if (member !== null) await deleteNode().catch(onFailure(() => {}))
    throw error
  }
  await deleteNode()
  // The node is gone, also if its password stays. k3s deletes that with the Node, too.
  await deletePassword().catch(onFailure(() => {}))
  return 'gone'
}
