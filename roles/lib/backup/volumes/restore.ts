import { ModuleFailure } from 'tsplay'
import { createLimit, sumBy } from 'tsplay/kit'
import { evictionOptions } from '../../applications/vacate.js'
import { isReady, nodeOf } from '../../applications/workloads.js'
import { create } from '../../kubernetes/api/change.js'
import type { PersistentVolume, Pod } from '../../kubernetes/api/kinds.js'
import { find } from '../../kubernetes/api/list.js'
import type { Client } from '../../kubernetes/client.js'
import { allEnded, progressOf } from '../../volumes/copy/pipe.js'
import { releasePaths } from '../../volumes/hold.js'
import { type Ending, isRunning, stopPods } from '../../volumes/move/pods.js'
import { relocate } from '../../volumes/move/relocate.js'
import { directoryOf, volumeNames } from '../../volumes/provisioned.js'
import type { Workplace } from '../../volumes/workplace.js'
import { maxNodes } from './backup.js'
import { unpackCopy } from './files.js'
import type { Candidate, Repair, RestorePlan } from './plan.js'

/** Creates a deleted PVC again, and returns the PV that binds it. */
async function revive(client: Client, { manifest, saved }: Candidate): Promise<PersistentVolume> {
  const { metadata, spec } = saved!.pvc!
  const read = () => find(client, 'persistentvolumeclaims', metadata.name, { namespace: metadata.namespace })
  // These say that the PVC is bound, so it would count as lost.
  const annotations = Object.fromEntries(
    Object.entries(metadata.annotations ?? {}).filter(([key]) => !/^(pv|volume)\.kubernetes\.io\//.test(key)),
  )
  if (!(await read())) await create(client, [{ ...saved!.pvc, metadata: { ...metadata, annotations }, spec }])
  const claimRef = {
    ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
    namespace: metadata.namespace!,
    name: metadata.name,
    uid: (await read())!.metadata.uid!,
  }
  return { ...manifest, spec: { ...manifest.spec, claimRef } }
}

/** A pod that waits for its directory is replaced, because the kubelet retries only after up to two minutes. */
function endingOf(pod: Pod, { to }: Repair, working: readonly string[]): Ending {
  if (!working.includes(nodeOf(pod))) return 'force'
  if (!pod.metadata.ownerReferences?.length && !isRunning(pod) && nodeOf(pod) === to.node) return 'stays'
  return { ...evictionOptions(null), disable_eviction: !isReady(pod) }
}

async function repair(workplace: Workplace, each: Repair, working: readonly string[]): Promise<void> {
  const { host, client, hostOf, wait } = workplace
  const { to, unpacks } = each
  const volumes: PersistentVolume[] = []
  for (const volume of each.volumes)
    volumes.push(volume.revives ? await revive(client, volume) : volume.manifest)
  const copy = async (): Promise<void> => {
    const progress = progressOf(
      host,
      `the copy of ${volumeNames(volumes)} to ${to.node}`,
      sumBy(each.volumes, ({ saved }) => saved!.copy!.bytes) / 1024,
    )
    for (const { saved, manifest } of each.volumes)
      await unpackCopy(saved!.directory, hostOf(to.node)!, directoryOf(manifest), progress)
  }
  await relocate(workplace, {
    ...{ reason: 'restore', from: each.volumes[0]!.nodes[0]!, to, volumes, ...(unpacks && { copy }) },
    replaces: each.volumes.some(({ replaces }) => replaces),
    async complete() {
      const left = await stopPods(workplace, volumes, {
        node: to.node,
        seconds: wait,
        endingOf: (pod) => endingOf(pod, each, working),
      })
      if (left) throw new ModuleFailure(`after ${wait} s, ${left}`)
    },
  })
}

/** Executes a plan, on several nodes at once. Returns the repairs that have succeeded, and why the others have failed. */
export async function repairVolumes(
  workplace: Workplace,
  { repairs, working, unused }: RestorePlan,
): Promise<{ done: Repair[]; failures: string[] }> {
  const [done, failures] = [[] as Repair[], [] as string[]]
  const inParallel = createLimit(maxNodes)
  const run = async (own: readonly Repair[]): Promise<void> => {
    for (const each of own)
      await repair(workplace, each, working).then(
        () => done.push(each),
        (error: unknown) => {
          if (!(error instanceof ModuleFailure) || error.problemCode === 'interrupted') throw error
          failures.push(error.problems?.[0]?.cause ?? error.message)
        },
      )
  }
  await allEnded(
    [...Map.groupBy(repairs, ({ to }) => to.node).values()].map((own) => inParallel(() => run(own))),
  )
  // A failed repair leaves its PV on the former node, whose path must stay reserved.
  if (failures.length === 0)
    await allEnded([...unused].map(([node, paths]) => releasePaths(workplace.hostOf(node)!, paths)))
  return { done, failures }
}
