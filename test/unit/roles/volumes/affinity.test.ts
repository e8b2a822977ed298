import { expect, it } from 'vitest'
import { isZonal, meetsAffinity, namedNodes } from '../../../../roles/lib/kubernetes/affinity.js'
import type { Term } from '../../../../roles/lib/kubernetes/api/kinds.js'

const needs = (key: string, operator = 'In', ...values: string[]) => ({ key, operator, values })
const node = { name: 'a', labels: { size: '5', disk: 'ssd' } }
const ssd = needs('disk', 'In', 'ssd')

it.each<[Term, boolean]>([
  [{ matchExpressions: [needs('size', 'NotIn', '4')] }, true],
  [{ matchExpressions: [needs('size', 'Gt', '5')] }, false],
  [{ matchExpressions: [needs('size', 'Lt', '6')] }, true],
  [{ matchExpressions: [ssd, needs('size', 'In', '5')] }, true],
  [{ matchExpressions: [ssd, needs('size', 'In', '6')] }, false],
  [{ matchFields: [needs('metadata.name', 'In', 'a')] }, true],
  [{ matchExpressions: [ssd], matchFields: [needs('metadata.name', 'In', 'b')] }, false],
])('the node a with an SSD of size 5 meets %j: %s', (term, expected) => {
  expect(meetsAffinity([term], node)).toBe(expected)
})

it.each([
  ['zone', true],
  ['topology.kubernetes.io/region', true],
  ['kubernetes.io/arch', true],
  ['disk-type.gke.io/pd-ssd', true],
  ['example.com/zone-host', false],
  ['example.com/ozone', false],
  ['example.kubernetes.io/os', false],
  ['kubernetes.io/os-disk', false],
  ['instance.hetzner.cloud/provided-by-host', false],
])('a disk with the key %s is independent of its node: %s', (key, expected) => {
  expect(isZonal([{ matchExpressions: [needs(key, 'In', 'x')] }])).toBe(expected)
})

it.each([
  ['metadata.name', 'In', true],
  ['kubernetes.io/hostname', 'In', true],
  ['openebs.io/nodename', 'In', true],
  ['topology.topolvm.io/node', 'In', true],
  ['kubernetes.io/hostname', 'NotIn', false],
  ['example.com/node-pool', 'In', false],
  ['example.com/metadata.name', 'In', false],
])('the requirement %s %s names nodes: %s', (key, operator, names) => {
  const terms = [{ matchExpressions: [ssd, needs(key, operator, 'a', 'b')] }]
  expect(namedNodes(terms)).toEqual(names ? ['a', 'b'] : [])
})
