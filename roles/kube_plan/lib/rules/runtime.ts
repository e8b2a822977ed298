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
export function runtimeProblems({ host, distribution, description, drains, alone }: RuntimeChange): string[] {
  if (!drains)
    return [
      `${description} while ${distribution} runs, and the kubelet could not manage the existing pods: ` +
        `set cgroup_driver_drain: true to drain the node first, or drain it and stop ${distribution} yourself`,
    ]
  if (alone) return []
  return [
    `${description}, and for this, the node must be drained. Only one node can be drained at a time: ` +
      `run the playbook with --limit ${host}, then with the next host`,
  ]
}
