import { getKind } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { hasFinalizers, isBase, isChart, isChartConfig, ownersOf, uidOf } from '../kinds.js'
import { cascadeOf } from '../plan/cascade.js'
import { chartSecretLabel, secretsOfChart } from '../secrets/chart-secrets.js'
import { Cluster } from '../state/cluster.js'
import { listHelmCharts, readMore } from '../state/survey.js'
import { uninstallCharts } from './charts.js'
import {
  awaitDeletion,
  deleteObjects,
  type Execution,
  isInterrupted,
  startDeletion,
  stopIfInterrupted,
} from './objects.js'

/**
 * Custom objects go first, while their operators can still finalize them. Pods go before their PVCs and namespaces.
 * @throws ModuleFailure if one hangs, or after an interrupt
 */
export async function deleteInOrder(execution: Execution, objects: readonly KubeObject[]): Promise<void> {
  const { client, cluster } = execution
  if (objects.length === 0) return
  const isCustom = (live: KubeObject): boolean =>
    !isChartConfig(live) && cluster.get(cluster.crdOf(live)) !== undefined
  const plain = objects.filter((live) => !isChart(live) && !isBase(live))
  const custom = plain.filter(isCustom)
  await deleteObjects(execution, custom)
  // Kubernetes deletes the objects that these own. They need their operator too.
  const owned = custom
    .flatMap(cascadeOf(cluster))
    .filter((live) => !custom.includes(live) && ownersOf(live).length === 1)
  await awaitDeletion(
    execution,
    owned.filter((live) => isCustom(live) && hasFinalizers(live)),
  )
  await uninstallCharts(execution, objects.filter(isChart))
  await deleteObjects(
    execution,
    plain.filter((live) => !isCustom(live)),
  )
  await deleteObjects(execution, objects.filter(isBase))
  if (!isInterrupted(execution)) return
  const now = new Cluster()
  await readMore(client, now, objects)
  stopIfInterrupted(
    execution,
    'deleted',
    objects.filter((live) => uidOf(now.get(live)) === uidOf(live)),
  )
}

/** Deletes the Secrets that tsplay has given to HelmCharts and HelmChartConfigs, and that none names any more. */
export async function deleteUnusedChartSecrets(execution: Execution): Promise<void> {
  const { client, cluster, request } = execution
  const secrets = await getKind(client, ['secrets', '--all-namespaces', `--selector=${chartSecretLabel}`])
  if (!secrets?.length) return
  const isUsed = cluster.indexOf([
    ...request.chartSecrets,
    ...(await listHelmCharts(client)).flatMap(secretsOfChart),
  ])
  for (const secret of secrets) if (!isUsed(secret)) await startDeletion(execution, secret)
}
