import { expect, test } from 'vitest'
import { planEviction } from '../../../../roles/lib/kubernetes/eviction.js'
import { hasLabels } from '../../../../roles/lib/kubernetes/selectors.js'

const pod = (name: string, metadata: object = {}, fields: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod' as const,
  metadata: { name, namespace: 'n', ...metadata },
  ...fields,
})

test.each([
  ['a=1', true],
  ['a == 2', false],
  ['a!=1', false],
  ['c!=1', true],
  ['a in (2, 1),x.io/b', true],
  ['a notin (1)', false],
  ['!a', false],
  ['x.io/b=', true],
])('the label selector %s matches: %s', (selector, matches) => {
  expect(hasLabels(pod('p', { labels: { a: '1', 'x.io/b': '' } }), [selector])).toBe(matches)
})

test('a malformed label selector is an error', () => {
  expect(() => hasLabels(pod('p'), ['a in 1'])).toThrow('a in 1 is not a label selector')
})

test('a drain selects finished pods, and requires delete_emptydir_data for local storage', () => {
  const owned = (kind: string) => ({ ownerReferences: [{ kind }] })
  const spec = { volumes: [{ emptyDir: {} }] }
  const [ended, cache, ...kept] = [
    pod('ended', {}, { spec, status: { phase: 'Succeeded' } }),
    pod('cache', owned('ReplicaSet'), { spec }),
    pod('daemon', owned('DaemonSet'), { spec }),
    pod('static', { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
  ]
  const options = {
    force: false,
    ignore_daemonsets: true,
    delete_emptydir_data: false,
    disable_eviction: false,
  }
  expect(planEviction([ended!, cache!, ...kept], options)).toMatchObject({
    pods: [ended, cache],
    obstacles: ['pods with local storage need delete_options.delete_emptydir_data: n/cache'],
  })
})
