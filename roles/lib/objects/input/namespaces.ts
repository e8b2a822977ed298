import { ModuleFailure, z } from 'tsplay'
import { wrongSetting } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import type { Source } from './source.js'

const mapping = z.record(z.string(), z.unknown())

const namespace = z.strictObject({
  // One Pod Security Standard for all modes, or one for each.
  pod_security: z.union([z.string(), z.record(z.string(), z.string())]).optional(),
  quota: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
  // The items of a LimitRange, one item, or only the default limits of containers.
  limits: z.union([z.array(z.unknown()), mapping]).optional(),
  labels: mapping.optional(),
  annotations: mapping.optional(),
})

type NamespaceRequest = z.output<typeof namespace>

export const namespaces = z
  .record(z.string(), namespace.nullable())
  .default({})
  .describe('Namespaces, in the format of the variable `cluster_namespaces`.')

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
export function namespaceSource(name: string, request: NamespaceRequest | null): Source {
  const { pod_security, quota, limits, labels, annotations } = request ?? {}
  const metadata = {
    name,
    labels: { ...podSecurityLabels(pod_security), ...labels },
    ...(annotations && { annotations: annotations as Record<string, string> }),
  }
  const namespacedObject = (kind: string, object: string, spec: object): KubeObject => ({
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

/** @throws ModuleFailure if a namespace is invalid */
export const namespaceSources = (all: z.output<typeof namespaces>): Source[] =>
  Object.entries(all).map(([name, request]) => {
    const problem = podSecurityProblem(request ?? {})
    if (problem !== undefined)
      throw new ModuleFailure(
        wrongSetting(
          { setting: 'cluster_namespaces', path: [name, 'pod_security'] },
          `cluster_namespaces.${name}: ${problem}`,
        ),
      )
    return namespaceSource(name, request)
  })
