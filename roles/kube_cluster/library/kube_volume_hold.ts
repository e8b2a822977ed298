import { defineModule, z } from 'tsplay'
import { path } from 'tsplay/kit'
import { lookAt } from 'tsplay/roles/lib/volumes/copy/look.js'
import { holdPaths } from 'tsplay/roles/lib/volumes/hold.js'

export const kubeVolumeHold = defineModule({
  name: 'kube_volume_hold',
  doc: {
    summary: 'Keep pods from starting on volumes whose directories are missing',
    description:
      'Puts a small file at each missing path. The kubelet would otherwise create an empty directory for a PV of the type `hostPath`.',
    examples: ['- kube_volume_hold: { paths: [/opt/local-path-provisioner/pvc-1_shop_orders] }'],
  },
  args: z.strictObject({ paths: z.array(path).describe('The directories of the volumes.') }),
  probe: async (host, { paths }) =>
    [...(await lookAt(host, paths)).found].flatMap(([each, { kind }]) => (kind === 'absent' ? each : [])),
  diff: (_args, missing) =>
    missing.length > 0 ? { summary: missing.map((each) => `reserve ${each}`), data: missing } : undefined,
  async apply(host, _args, { data: missing }) {
    await holdPaths(host, missing)
    return {}
  },
})
