/** Whether a result of k8s_wait shows a node that is not Ready. */
export const isSeenDown = (result: { readonly seen?: string } | undefined): boolean =>
  / Ready=(False|Unknown)/.test(result?.seen ?? '')
