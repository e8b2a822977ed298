import { z } from 'tsplay'
import { bool, int, seconds, text } from 'tsplay/kit'
import { kubectl, nodeName } from './args.js'
import type { NodeInfo } from './node.js'

const value = z.union([text, z.boolean().transform(String), z.null()])
const values = z.record(z.string().regex(/^[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$/), value).default({})
const taint = text.refine((v) => /^[^\s=:]+(=[^\s=:]*)?:(NoSchedule|PreferNoSchedule|NoExecute)$/.test(v), {
  message: 'must be key=value:Effect',
})

export const drainArgs = z.strictObject({
  timeout: seconds
    .refine((v) => v > 0, 'must be more than 0, because kubectl would wait forever')
    .default(300)
    .describe(
      'Time limit for the eviction of all pods, in seconds. Evictions that a PodDisruptionBudget refuses are retried until then.',
    ),
  force: bool.default(false).describe('Also evict pods without a controller. Nothing starts them again.'),
  grace_period: int.optional().describe('Grace period of each pod in seconds, instead of its own.'),
  delete_emptydir_data: bool
    .default(true)
    .describe('Also evict pods with `emptyDir` volumes, whose data is lost.'),
  ignore_daemonsets: bool
    .default(true)
    .describe('Leave pods of DaemonSets on the node. If false, they are an error.'),
  pod_selector: text
    .optional()
    .describe('Evict only the pods that match this label selector, such as `app!=storage`.'),
  skip_wait_for_delete_timeout: int
    .optional()
    .describe('Do not wait for pods that have been terminating for this many seconds.'),
  disable_eviction: bool
    .default(false)
    .describe('Delete pods instead of evicting them; this ignores PodDisruptionBudgets.'),
})

export const nodeArgs = z
  .strictObject({
    name: nodeName,
    kubectl,
    state: z.enum(['info', 'absent']).default('info').describe('`absent`: remove the node from the cluster.'),
    schedulable: bool.optional().describe('false cordons the node, true uncordons it.'),
    drain: drainArgs.optional().describe('Cordon the node and move its pods away.'),
    uncordon_if_killed: z
      .array(nodeName)
      .default([])
      .describe('Nodes to uncordon if the run is killed during this task.'),
    labels: values.describe('Labels to set; null removes a label. Other labels stay.'),
    annotations: values.describe('Annotations to set; null removes an annotation. Others stay.'),
    taints: z
      .array(taint)
      .optional()
      .describe('All taints of the node. Taints that Kubernetes sets itself stay.'),
    timeout: seconds.default(60).describe('Timeout of each request to the cluster in seconds.'),
  })
  .superRefine((value, context) => {
    if (value.state === 'absent' && changesNode({ ...value, drain: undefined }))
      context.addIssue({
        code: 'custom',
        message: 'cannot be used with labels, annotations, taints, drain or schedulable',
      })
    if (value.drain && value.schedulable === true)
      context.addIssue({
        code: 'custom',
        message: 'drain cannot be combined with schedulable: true',
        path: ['schedulable'],
      })
  })

export type NodeArgs = z.output<typeof nodeArgs>

export interface NodeState {
  readonly node: NodeInfo | null
  /** The pods that a drain would evict. Excludes DaemonSet pods, static pods and completed pods. */
  readonly pods: readonly string[]
}

/** Whether the arguments request any change to the node. */
export function changesNode(
  args: Pick<NodeArgs, 'schedulable' | 'drain' | 'taints' | 'labels' | 'annotations'>,
): boolean {
  const { schedulable, drain, taints, labels, annotations } = args
  const hasValues = Object.keys({ ...labels, ...annotations }).length > 0
  return schedulable !== undefined || drain !== undefined || taints !== undefined || hasValues
}
