import { randomUUID } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { listObjects } from '../api/objects.js'
import { secrets } from '../api/resources.js'
import { log, reason, sleep } from '../core/log.js'
import { localKv, memberList, update } from '../store/store.js'

const learnerMessage = 'this server has not yet been promoted from learner to voting member'

/** Waits until the datastore has a quorum and this server is a voter. Logs periodically while waiting. */
export async function waitForStore({ store }: ServerContext): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      await store.read()
      const self = memberList(store).find((member) => member.id === store.id)
      if (self?.learner !== true) return log('info', 'Connection to etcd is ready')
      throw new Error(learnerMessage)
    } catch (error) {
      if (attempt % 10 === 0) log('info', `Failed to test etcd connection: ${reason(error)}`)
      await sleep(100)
    }
  }
}

/** Waits until the Secrets can be decrypted. kube-apiserver does not become ready while it lacks their key. */
export async function waitForSecrets(context: ServerContext): Promise<void> {
  for (;;) {
    try {
      listObjects(localKv(context.store), secrets)
      return
    } catch (error) {
      log('error', `failed to list *v1.Secret: ${reason(error)}`)
      await sleep(2000)
    }
  }
}

/** Creates the default namespaces. */
export async function ensureNamespaces(context: ServerContext): Promise<void> {
  for (const name of ['default', 'kube-system', 'kube-public', 'kube-node-lease'])
    await update(context.store, `/registry/namespaces//${name}`, (old) =>
      old === undefined
        ? {
            apiVersion: 'v1',
            kind: 'Namespace',
            metadata: { name, uid: randomUUID(), creationTimestamp: new Date().toISOString() },
            status: { phase: 'Active' },
          }
        : old,
    )
}
