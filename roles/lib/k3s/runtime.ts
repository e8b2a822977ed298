export type Runtime = 'k3s' | 'docker' | 'containerd' | 'crio'

export interface RuntimeRequest {
  readonly runtime: Runtime
  /** The requested cgroup driver, or null for automatic selection. */
  readonly askedDriver: string | null
  /** The cgroup driver that the runtime will use. */
  readonly driver: string
  /** The `cgroup-driver` in `kubelet-arg`, or null if unset. */
  readonly kubeletDriver: string | null
  /** The k3s setting `docker`. */
  readonly docker: boolean
  /** Whether a package repository is configured. */
  readonly repository: boolean
  readonly packageManager: string | null
}

/** Returns the reasons why the requested container runtime cannot be installed or would not work with k3s. */
export function runtimeProblems(request: RuntimeRequest): string[] {
  const { runtime, askedDriver, driver, kubeletDriver, packageManager } = request
  const problems: string[] = []
  if (kubeletDriver !== null && kubeletDriver !== driver) {
    const other = askedDriver === null ? 'the containerd of k3s uses' : 'cgroup_driver is'
    problems.push(
      `kubelet-arg sets cgroup-driver=${kubeletDriver}, but ${other} ${driver}: both must be the same`,
    )
  }
  if (request.docker && runtime !== 'docker')
    problems.push(`container_runtime is ${runtime}, but k3s is configured with docker: choose one of them`)
  if (request.repository && runtime !== 'k3s' && !['apt', 'dnf', 'yum'].includes(packageManager ?? ''))
    problems.push(
      `container_runtime_repository works with apt, dnf and yum only, and this host has ${packageManager ?? 'none of them'}: ` +
        'add the repository yourself, and do not set the variable for this host',
    )
  return problems
}
