import { describe, expect, it } from 'vitest'
import {
  limitItems,
  namespaceSource,
  podSecurityProblem,
} from '../../../../roles/lib/objects/input/namespaces.js'

describe('cluster_namespaces', () => {
  it.each([
    [{ cpu: '500m' }, [{ type: 'Container', default: { cpu: '500m' } }]],
    [{ max: { cpu: '2' } }, [{ type: 'Container', max: { cpu: '2' } }]],
    [{ type: 'Pod', max: { cpu: '2' } }, [{ type: 'Pod', max: { cpu: '2' } }]],
    [[{ type: 'Pod' }], [{ type: 'Pod' }]],
  ])('expands the short forms of limits: %o', (limits, items) => {
    expect(limitItems(limits)).toEqual(items)
  })

  it('builds a namespace with Pod Security labels, a quota and limits', () => {
    const { objects } = namespaceSource('shop', {
      pod_security: { enforce: 'baseline', version: 'v1.34' },
      quota: { pods: 5 },
      limits: { cpu: 1 },
      labels: { team: 'a' },
    })
    expect(objects.map(({ kind }) => kind)).toEqual(['Namespace', 'ResourceQuota', 'LimitRange'])
    expect(objects[0]!.metadata.labels).toEqual({
      'pod-security.kubernetes.io/enforce': 'baseline',
      'pod-security.kubernetes.io/enforce-version': 'v1.34',
      team: 'a',
    })
    expect(namespaceSource('x', null).objects).toHaveLength(1)
  })

  it('rejects an unknown Pod Security Standard or version', () => {
    expect(podSecurityProblem({ pod_security: 'strict' })).toContain('not enforce: strict')
    expect(podSecurityProblem({ pod_security: { version: '1.34' } })).toContain('not version: 1.34')
    expect(podSecurityProblem({ pod_security: 'restricted' })).toBeUndefined()
  })
})
