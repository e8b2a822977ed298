import { refusal } from 'tsplay/kit'
import { getObjects, mustKubectl } from '../../kubernetes/client.js'
import { referenceTo } from '../../kubernetes/manifest.js'
import { heldAnnotation, namespaceReference, uidOf } from '../kinds.js'
import { type Hold, isCondemned, isHeld } from '../plan/replicas.js'
import type { Execution } from './objects.js'

/*
 * Only Helm knows whether an upgrade scales a StatefulSet down. Kubernetes then deletes a PVC by making the leaving pod its owner.
 * It keeps an object that has another owner, so the namespace owns the PVCs while Helm runs.
 */

async function setHeld(
  { client, cluster }: Execution,
  holds: readonly Hold[],
  holding: boolean,
): Promise<void> {
  const claims = holds.map(({ claim }) => claim)
  const annotations = { [heldAnnotation]: holding ? 'true' : null }
  const directive = holding ? {} : { $patch: 'delete' }
  for (const [name, some] of Map.groupBy(claims, ({ metadata }) => metadata.namespace!)) {
    const uid = uidOf(cluster.get(namespaceReference(name)))
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Namespace', name, uid, ...directive }]
    const patch = `--patch=${JSON.stringify({ metadata: { annotations, ownerReferences } })}`
    await mustKubectl(client, ['patch', '-f', '-', patch], some.map(referenceTo))
  }
}

/** @throws ModuleFailure */
export const holdClaims = (execution: Execution, holds: readonly Hold[]): Promise<void> =>
  setHeld(execution, holds, true)

/** Releases the PVCs that Kubernetes would not delete, and names the others. @throws ModuleFailure */
export async function releaseClaims(execution: Execution, holds: readonly Hold[]): Promise<void> {
  const { client, cluster, warnings } = execution
  const named = [...new Set(holds.flatMap(({ set, claim }) => [set, claim]))]
  const current = cluster.indexOf((await getObjects(client, named)).filter((live) => live !== undefined))
  const { kept = [], free = [] } = Object.groupBy(
    holds.filter(({ claim }) => isHeld(current(claim))),
    ({ set, claim }) => (isCondemned(claim, current(set)) ? 'kept' : 'free'),
  )
  await setHeld(execution, free, false)
  for (const [set, some] of Map.groupBy(kept, ({ set }) => set)) {
    const names = some.map(({ claim }) => claim.metadata.name)
    warnings.push(
      refusal(`${cluster.labelOf(set)} was scaled down, and its data is kept: ${names.join(', ')}`, {
        text: 'To delete it',
        lines: [`kubectl delete pvc -n ${set.metadata.namespace} ${names.join(' ')}`],
      }),
    )
  }
}
