import { create, patch, remove } from '../kubernetes/api/change.js'
import type { PersistentVolume } from '../kubernetes/api/kinds.js'
import { find, onFailure } from '../kubernetes/api/list.js'
import type { Client } from '../kubernetes/client.js'
import { liveClaims, type Place, pinOf, placedOn } from './provisioned.js'

/** A PV that names no existing node keeps new pods Pending, and leaves a running one alone. A cordon would not stop every pod. */
export const parking: Place = { node: 'tsplay-parked', labels: {} }

const setPolicy = (client: Client, { metadata }: PersistentVolume, policy: string): Promise<void> =>
  patch(
    client,
    'persistentvolumes',
    { names: [metadata.name] },
    { spec: { persistentVolumeReclaimPolicy: policy } },
  )

const identityOf = (volume: PersistentVolume): string =>
  `${pinOf(volume)?.values} ${volume.spec.claimRef?.uid}`

/** Deletes a PV at once, also if it is bound. */
export async function deleteVolume(client: Client, name: string): Promise<void> {
  const names = [name]
  await remove(client, 'persistentvolumes', { names })
  // A finalizer that is removed before the deletion returns. A PV without a claim is gone by now.
  await patch(client, 'persistentvolumes', { names }, { metadata: { finalizers: null } }).catch(
    onFailure(() => undefined),
  )
}

/** The node affinity of a PV cannot be edited. With another policy than Retain, a new PV whose PVC is gone would lose its directory. */
async function replace(client: Client, wanted: PersistentVolume): Promise<void> {
  const live = await find(client, 'persistentvolumes', wanted.metadata.name)
  if (live && !live.metadata.deletionTimestamp && identityOf(live) === identityOf(wanted)) return
  if (live) {
    if (live.spec.persistentVolumeReclaimPolicy !== 'Retain') await setPolicy(client, live, 'Retain')
    await deleteVolume(client, live.metadata.name)
  }
  await create(client, [{ ...wanted, spec: { ...wanted.spec, persistentVolumeReclaimPolicy: 'Retain' } }])
}

/**
 * Points PVs at a node, with the policy Retain. The caller must have recorded them. It can be repeated after any step.
 * @param place a node's name alone means the node that the PVs had
 */
export async function switchVolumes(
  client: Client,
  saved: readonly PersistentVolume[],
  place: Place | string,
): Promise<void> {
  for (const volume of saved)
    await replace(client, typeof place === 'string' ? volume : placedOn(volume, place))
  // A PVC is bound again within 15 s, or at once if it changes.
  const annotations = { 'volume.kubernetes.io/selected-node': typeof place === 'string' ? place : place.node }
  for (const [namespace, name] of liveClaims(saved).map((claim) => claim.split('/')))
    await patch(
      client,
      'persistentvolumeclaims',
      { namespace, names: [name!] },
      { metadata: { annotations } },
    ).catch(onFailure(() => undefined))
}

/** Gives switched PVs their own reclaim policy again. */
export async function restorePolicies(client: Client, saved: readonly PersistentVolume[]): Promise<void> {
  for (const volume of saved) {
    const policy = volume.spec.persistentVolumeReclaimPolicy ?? 'Retain'
    if (policy !== 'Retain') await setPolicy(client, volume, policy)
  }
}
