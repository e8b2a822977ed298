import { createHash } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { createObject, deleteObject, getObject, listObjects } from '../api/objects.js'
import { findResource, type Resource } from '../api/resources.js'
import { localKv } from '../store/store.js'

const [charts, configs, jobs] = ['helmcharts', 'helmchartconfigs', 'jobs'].map(findResource) as [
  Resource,
  Resource,
  Resource,
]

/** Gives each HelmChart a finished Job, and replaces it after a change. Nothing is installed. */
export async function reconcileCharts({ store }: ServerContext): Promise<void> {
  const kv = localKv(store)
  for (const {
    metadata: { name: chart, namespace },
    spec,
  } of listObjects(kv, charts)) {
    const config = getObject(kv, configs, namespace, chart)
    const hash = createHash('sha1')
      .update(JSON.stringify([spec, config?.spec]))
      .digest('hex')
    const name = `helm-install-${chart}`
    const old = getObject(kv, jobs, namespace, name)
    if (old?.metadata.annotations?.hash === hash) continue
    if (old) await deleteObject(store, jobs, namespace, name)
    const metadata = { name, labels: { 'helmcharts.helm.cattle.io/chart': chart }, annotations: { hash } }
    await createObject(
      store,
      { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: {}, status: { succeeded: 1 } },
      namespace,
    )
  }
}
