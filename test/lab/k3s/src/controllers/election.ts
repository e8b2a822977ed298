import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import type { ServerContext } from '../api/context.js'
import { changeObject, createObject, getObject } from '../api/objects.js'
import { type KubeObject, resourceByPath } from '../api/resources.js'
import { hostPath } from '../core/files.js'
import { localKv } from '../store/store.js'

const apiVersion = 'coordination.k8s.io/v1'
const names = ['kube-controller-manager', 'kube-scheduler', 'k3s-cloud-controller-manager']
const holderIdentity = `${os.hostname()}_${randomUUID()}`

/** The controller manager reads this file only once it leads, and then ends the whole process. */
function readRootCa({ config }: ServerContext): void {
  const file = config
    .list('kube-controller-manager-arg')
    .findLast((arg) => arg.startsWith('root-ca-file='))
    ?.split('=')[1]
  if (file === undefined || fs.existsSync(hostPath(file))) return
  const time = new Date().toISOString().replace(/^\d+-(\d+)-(\d+)T(.*)Z$/, '$1$2 $3000')
  const error = `error parsing root-ca-file at ${file}: open ${file}: no such file or directory`
  fs.writeSync(
    2,
    `E${time} ${process.pid} controllermanager.go:250] "Error starting controllers" err="${error}"\n`,
  )
  process.exit(1)
}

/** Takes the Leases of the controllers for the leader of the datastore. With SQLite, k3s has no election. */
export async function leadControllers(context: ServerContext): Promise<void> {
  const { store } = context
  const leases = resourceByPath(apiVersion, 'leases')
  const spec = { holderIdentity, acquireTime: new Date().toISOString() }
  for (const name of store.kind === 'sqlite' ? [] : names) {
    const held = getObject(localKv(store), leases, 'kube-system', name)
    if (held === undefined)
      await createObject(store, { apiVersion, kind: 'Lease', metadata: { name }, spec }, 'kube-system')
    else if (held.spec?.holderIdentity !== holderIdentity)
      await changeObject(store, leases, 'kube-system', name, (old) => ({ ...old, spec }))
  }
  readRootCa(context)
}

/** A read needs a leader, so that one counts as renewing its Leases. This saves a write every two seconds. */
export const withRenewal = (object: KubeObject): KubeObject =>
  object.kind === 'Lease' && names.includes(object.metadata.name)
    ? { ...object, spec: { ...object.spec, renewTime: new Date().toISOString() } }
    : object
