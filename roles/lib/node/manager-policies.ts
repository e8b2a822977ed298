/** The managers of the kubelet that store their policy. The kubelet does not start if its settings name another. */
export const managers = ['cpu', 'memory'] as const
export type Manager = (typeof managers)[number]

/** Returns the remedy if a policy changes. */
export const policyAdvice = (manager: Manager, before = 'none', after = 'none'): string[] =>
  before.toLowerCase() === after.toLowerCase()
    ? []
    : [
        `the kubelet does not start with another policy of its ${manager} manager: first drain the node, and delete /var/lib/kubelet/${manager}_manager_state. Uncordon it afterwards`,
      ]
