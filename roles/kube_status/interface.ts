export interface Variables {
  kube_status_answered: string
  kube_status_running: readonly string[]
}
