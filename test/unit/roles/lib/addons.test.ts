import { describe, expect, it } from 'vitest'
import {
  limitItems,
  namespaceSource,
  podSecurityProblem,
} from '../../../../roles/kube_addons/lib/namespaces.js'
import type { AddonSource } from '../../../../roles/kube_addons/lib/object.js'
import { planAddons } from '../../../../roles/kube_addons/lib/plan.js'

const source = (state: 'present' | 'absent', ...objects: [kind: string, name: string][]): AddonSource => ({
  label: 'x',
  namespace: 'shop',
  state,
  objects: objects.map(([kind, name]) => ({ apiVersion: 'v1', kind, metadata: { name } })),
})

describe('planAddons', () => {
  it('applies namespaces before other objects', () => {
    const plan = planAddons(
      [source('present', ['ConfigMap', 'a'], ['Namespace', 'shop']), source('present', ['Secret', 'b'])],
      [],
    )
    const names = (list: readonly AddonSource[]) =>
      list.map(({ objects }) => objects.map(({ metadata }) => metadata.name).join())
    expect([names(plan.bases), names(plan.others)]).toEqual([['shop'], ['a', 'b']])
    expect(plan.requested).toEqual(['v1 ConfigMap shop/a', 'v1 Namespace shop/shop', 'v1 Secret shop/b'])
  })

  it('deletes objects that are no longer requested, unless they contain data', () => {
    const recorded = [
      'v1 ConfigMap shop/a',
      'apps/v1 Deployment shop/web',
      'v1 PersistentVolumeClaim shop/data',
    ]
    const plan = planAddons(
      [source('present', ['ConfigMap', 'a']), source('absent', ['Namespace', 'old'], ['Secret', 'b'])],
      recorded,
    )
    expect(plan.kept).toEqual(['v1 PersistentVolumeClaim shop/data'])
    expect(plan.deleted).toEqual([
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web', namespace: 'shop' } },
      { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'b', namespace: 'shop' } },
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'old', namespace: 'shop' } },
    ])
    expect(plan.dropped).toEqual(recorded.slice(1))
  })

  it('reports duplicate objects', () => {
    const duplicate = source('present', ['ConfigMap', 'a'])
    expect(planAddons([duplicate, duplicate], []).duplicates).toEqual(['v1 ConfigMap shop/a'])
  })
})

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
