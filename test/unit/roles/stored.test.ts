/** Opens the marks of Nodes, and the HelmCharts, that earlier releases have left in a cluster. */
import { expect, it } from 'vitest'
import { readRecord } from '../../../roles/lib/cluster/node-record.js'
import type { KubeObject } from '../../../roles/lib/kubernetes/manifest.js'
import { markChanges } from '../../../roles/lib/node/marks.js'
import { chartSpec } from '../../../roles/lib/objects/kinds.js'
import { entriesOf } from '../../../roles/lib/objects/plan/ownership.js'
import { objectsWithPolicy } from '../../../roles/lib/objects/plan/policy.js'
import {
  secretsOfChart,
  withInlineValues,
  withValuesSecret,
} from '../../../roles/lib/objects/secrets/chart-secrets.js'
import { readRecord as readObjectRecord } from '../../../roles/lib/objects/state/record.js'
import { openChecks } from '../../../roles/lib/plan/checks.js'
import { nodeOf } from '../../../roles/lib/status/items.js'
import { readStored } from '../../support/stored.js'
import { cluster } from './plan/clusters.js'
import { situationOf } from './plan/situations.js'

const read = (name: string) =>
  JSON.parse(readStored(name, { AGENT: '192.0.2.21', REPO: 'https://charts.example' }))

const storedNode = (name: string) =>
  nodeOf({ kind: 'Node', metadata: { name: 'agent-1', ...read(name) } }, {})

it('the record of a node has its login, and a label that left the inventory is removed', () => {
  const { record } = storedNode('node-record.json')
  const { cluster, login } = readRecord(record)!
  expect(login).toMatchObject({ host: 'agent-1', address: '192.0.2.21', port: 22, user: 'debian' })
  const wanted = { labels: {}, taints: null, ownTaints: {}, origin: { cluster, login }, prunes: true }
  expect(markChanges({ ...read('node-record.json'), record }, wanted).labels).toEqual({ rack: null })
})

it('a skipped node lacks its settings', () => {
  expect(storedNode('node-skipped.json').lacks).toBe('settings')
})

it('an unfinished check is planned again', () => {
  const { spec, state } = cluster([
    's1',
    { name: 'a1', node: { labels: read('node-unfinished.json').labels } },
  ])
  const request = { checks: ['network'], hosts: ['s1', 'a1'], due: [], checksNetwork: true } as const
  expect(openChecks(spec, state, request).a1?.note).toBe('unfinished: pod network')
  expect(storedNode('node-unfinished.json').unchecked).toBe(true)
})

it('a held chart keeps its version until the user changes the chart', () => {
  const [record, chart]: KubeObject[] = read('held-chart.json')
  const { version, failurePolicy, ...spec } = chartSpec(chart)
  function versionWith(edits: object) {
    const wanted = {
      ...chart!,
      metadata: { name: 'former', namespace: 'kube-system' },
      spec: { ...spec, ...edits },
    }
    const situation = {
      ...situationOf([], [chart!], [wanted]),
      record: readObjectRecord(JSON.stringify(record)),
    }
    return objectsWithPolicy(situation, entriesOf(situation)).map((each) => chartSpec(each).version)
  }
  expect([versionWith({}), versionWith({ valuesContent: 'a: 1' })]).toEqual([['1.0.0'], [undefined]])
})

it('an encrypted chart keeps its Secret, and its values are read from it', () => {
  const [record, secret, chart]: KubeObject[] = read('chart-secrets.json')
  expect(readObjectRecord(JSON.stringify(record)).entries).toMatchObject([{ isEncrypted: true }])
  expect(secretsOfChart(chart!).map(({ metadata }) => metadata.name)).toEqual([secret!.metadata.name])
  const inline = withInlineValues(chart!, () => secret)
  expect(chartSpec(inline).valuesContent).toBe('word: example')
  const written = withValuesSecret(inline, 'word: example')
  expect(secret).toMatchObject(written.secret)
  expect(chartSpec(written.chart).valuesSecrets).toEqual(chartSpec(chart).valuesSecrets)
})
