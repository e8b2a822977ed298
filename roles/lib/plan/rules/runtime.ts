import { type Reason, refusal, withCode } from 'tsplay/kit'

interface RuntimeChange {
  readonly host: string
  readonly distribution: string
  /** Begins the message: "the runtime would change". */
  readonly description: string
  readonly drains: boolean
  /** Whether no other node changes at the same time. */
  readonly alone: boolean
}

/** Refuses a change of the runtime or of its cgroup driver that would orphan the pods of a running node, or drain all nodes at once. */
export function runtimeProblems({ host, distribution, description, drains, alone }: RuntimeChange): Reason[] {
  if (!drains)
    return [
      withCode(
        'needs-drain',
        refusal(
          `${description} while ${distribution} runs, and the kubelet could not manage the existing pods`,
          {
            text: `Drain the node and stop ${distribution} yourself, or set in the inventory`,
            lines: ['cgroup_driver_drain: true'],
          },
        ),
      ),
    ]
  if (alone) return []
  return [
    withCode(
      'needs-drain',
      refusal(
        `${description}, and for this, the node must be drained. Only one node can be drained at a time`,
        { text: 'Change one host after the other', repeat: true, limit: host },
      ),
    ),
  ]
}
