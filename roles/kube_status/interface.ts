export interface Variables {
  kube_status_answered: string
  kube_status_running: readonly string[]
}

export interface Results {
  kube_status_result: {
    status: { problems: readonly string[] }
    lines: readonly string[]
    rows: readonly object[]
  }
}
