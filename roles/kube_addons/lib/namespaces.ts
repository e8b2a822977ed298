import type { AddonSource, ClusterObject } from './object.js'

type Quantities = Readonly<Record<string, string | number>>

/** An entry of `cluster_namespaces`. */
export interface NamespaceRequest {
  /** One Pod Security Standard for all modes, or one for each. */
  readonly pod_security?: string | Readonly<Record<string, string>> | undefined
  readonly quota?: Quantities | undefined
  /** The items of a LimitRange, one item, or only the default limits of containers. */
  readonly limits?: readonly unknown[] | Readonly<Record<string, unknown>> | undefined
  readonly labels?: Readonly<Record<string, unknown>> | undefined
  readonly annotations?: Readonly<Record<string, unknown>> | undefined
}

const modes = ['enforce', 'audit', 'warn'] as const
const standards = ['privileged', 'baseline', 'restricted']

/** Validates `pod_security`. Returns an error message, or undefined if it is valid. */
export function podSecurityProblem({ pod_security: podSecurity }: NamespaceRequest): string | undefined {
  const given = typeof podSecurity === 'string' ? { enforce: podSecurity } : (podSecurity ?? {})
  const invalid = Object.entries(given).find(([mode, value]) =>
    mode === 'version'
      ? !/^(latest|v1\.\d+)$/.test(value)
      : !modes.includes(mode as 'enforce') || !standards.includes(value),
  )
  if (invalid === undefined) return undefined
  return `pod_security must be ${standards.join(', ')}, or a mapping of enforce, audit, warn and version; not ${invalid.join(': ')}`
}

function podSecurityLabels(podSecurity: NamespaceRequest['pod_security']): Record<string, string> {
  const given: Readonly<Record<string, string>> =
    typeof podSecurity === 'string'
      ? Object.fromEntries(modes.map((mode) => [mode, podSecurity]))
      : (podSecurity ?? {})
  const labels = modes.flatMap((mode) => {
    const standard = given[mode]
    if (standard === undefined) return []
    const key = `pod-security.kubernetes.io/${mode}`
    return [[key, standard] as const, [`${key}-version`, given.version ?? 'latest'] as const]
  })
  return Object.fromEntries(labels)
}

const itemFields = ['type', 'default', 'defaultRequest', 'max', 'min', 'maxLimitRequestRatio']

/** Converts `limits` to LimitRange items. A mapping is one container item, or just its defaults, as in `{ cpu: 500m }`. */
export function limitItems(limits: NonNullable<NamespaceRequest['limits']>): readonly unknown[] {
  if (Array.isArray(limits)) return limits
  const isItem = Object.keys(limits).some((key) => itemFields.includes(key))
  return [isItem ? { type: 'Container', ...limits } : { type: 'Container', default: limits }]
}

/** Builds the Namespace with its ResourceQuota and LimitRange. */
export function namespaceSource(name: string, request: NamespaceRequest | null): AddonSource {
  const { pod_security, quota, limits, labels, annotations } = request ?? {}
  const metadata = {
    name,
    labels: { ...podSecurityLabels(pod_security), ...labels },
    ...(annotations && { annotations }),
  }
  const namespacedObject = (kind: string, object: string, spec: object): ClusterObject => ({
    apiVersion: 'v1',
    kind,
    metadata: { name: object, namespace: name },
    spec,
  })
  return {
    label: `namespace ${name}`,
    namespace: name,
    state: 'present',
    objects: [
      { apiVersion: 'v1', kind: 'Namespace', metadata },
      ...(quota ? [namespacedObject('ResourceQuota', 'quota', { hard: quota })] : []),
      ...(limits ? [namespacedObject('LimitRange', 'limits', { limits: limitItems(limits) })] : []),
    ],
  }
}
