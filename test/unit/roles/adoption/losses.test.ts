import { expect, it } from 'vitest'
import type { Takeover } from '../../../../roles/lib/k3s/adopt/losses.js'
import { describeLosses } from '../../../../roles/lib/k3s/adopt/refusal.js'
import { dataDir, installation, installerUnit, pem, tsplayFiles, unitPath } from './installation.js'

const takeover = (actual: Takeover['actual'], settings: object = {}, more: Partial<Takeover> = {}) =>
  describeLosses('h', {
    actual,
    next: { settings: { ...settings }, environment: {} },
    hostname: 'Node',
    url: 'https://192.0.2.1:6443',
    servers: ['192.0.2.1', '192.0.2.2'],
    registries: null,
    files: [],
    ...more,
  })
const installed = (...words: string[]) => installation({ [unitPath]: installerUnit('server', words) })

it.each([
  [
    'flags that are only used to join the cluster',
    installed('--token', 'x', '--cluster-init', '--server', 'https://192.0.2.2:6443'),
    {},
  ],
  ['default values', installed('--data-dir', `${dataDir}/`, '--node-name', 'node'), {}],
  ['new settings and list items', installed('--disable=a'), { disable: ['a', 'b'], selinux: true }],
  ['an unchanged secret', installed('--agent-token', 'hush'), { 'agent-token': 'hush' }],
])('reports no loss for %s', (_, actual, settings) => {
  expect(takeover(actual, settings)).toBeNull()
})

it.each([
  [installed('--disable=a,b'), { disable: ['a'] }, 'disable: a,b → a'],
  [installed('--flannel-backend=none'), { 'flannel-backend': 'vxlan' }, 'flannel-backend: none → vxlan'],
  [installed(), { 'data-dir': '/srv' }, `data-dir: ${dataDir} → /srv`],
  [installed('--agent-token', 'hush'), { 'agent-token': 'other' }, 'agent-token: *** → ***'],
  [installed('--datastore-endpoint', 'mysql://a:hush@db'), {}, 'datastore-endpoint: *** → (not set)'],
  [installed('--server', 'https://lb:8443'), {}, 'server: https://lb:8443 → https://192.0.2.1:6443'],
])('reports a lost setting: %#', (actual, settings, loss) => {
  const found = takeover(actual, settings)
  expect(found?.losses).toEqual([loss])
  expect(found?.refusal).not.toMatch(/hush|\*\*\*\w/)
})

it('suggests api_endpoint and api_port for a load balancer address', () => {
  expect(takeover(installed('--server', 'https://lb:8443'))?.refusal).toContain(
    '  api_endpoint: lb\n  api_port: 8443\n',
  )
})

it('reports custom unit lines, registries and files that would be lost', () => {
  const files = {
    [unitPath]: `${installerUnit('server')}MemoryMax=2G\n`,
    '/etc/rancher/k3s/registries.yaml': 'mirrors: { a: {}, b: {} }\n',
  }
  const actual = installation(files, 'exists /etc/rancher/k3s/files/audit.yaml')
  const names = (more: Partial<Takeover>) =>
    takeover(actual, {}, more)?.losses.map((loss) => loss.split(':')[0])
  const unit = "the line 'MemoryMax=2G' of its unit"
  expect(names({ registries: { mirrors: { a: {} } } })).toEqual([
    unit,
    'registries.yaml',
    '/etc/rancher/k3s/files/audit.yaml',
  ])
  expect(names({ registries: { mirrors: { b: {}, a: {} } }, files: ['audit.yaml'] })).toEqual([unit])
})

it('reports only identity changes on a server that tsplay manages', () => {
  const files = tsplayFiles('disable: [a]\nnode-name: one\ndatastore-endpoint: mysql://a:old@db\n')
  const actual = installation({ ...files, [`${dataDir}/server/tls/server-ca.crt`]: pem('a') })
  expect(takeover(actual, { 'node-name': 'one', 'datastore-endpoint': 'mysql://a:new@db' })).toBeNull()
  expect(takeover(actual)?.losses).toEqual(['node-name: one → node', 'datastore-endpoint: *** → (not set)'])
  // A server that has not formed a cluster has no identity to lose.
  expect(takeover(installation(files))).toBeNull()
})
