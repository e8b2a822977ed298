/** Whether a result of k8s_wait shows a node that is not Ready or was deleted, as a cloud controller does with a lost machine. */
export const isSeenDown = (result: { readonly seen?: string } | undefined): boolean =>
  / Ready=(False|Unknown)|^the cluster has no node /.test(result?.seen ?? '')
