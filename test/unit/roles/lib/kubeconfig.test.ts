import { expect, it } from 'vitest'
import { addCluster } from '../../../../roles/kube_kubeconfig/lib/kubeconfig.js'

const admin = {
  clusters: [
    { name: 'default', cluster: { server: 'https://127.0.0.1:6443', 'certificate-authority-data': 'CA' } },
  ],
  users: [{ name: 'default', user: { 'client-key-data': 'KEY' } }],
}
const access = { name: 'shop', server: 'https://192.0.2.1:6443', admin, use: false }

it('creates a kubeconfig if there is none', () => {
  expect(addCluster({}, access)).toEqual({
    apiVersion: 'v1',
    kind: 'Config',
    preferences: {},
    'current-context': 'shop',
    clusters: [
      { name: 'shop', cluster: { server: 'https://192.0.2.1:6443', 'certificate-authority-data': 'CA' } },
    ],
    users: [{ name: 'shop', user: { 'client-key-data': 'KEY' } }],
    contexts: [{ name: 'shop', context: { cluster: 'shop', user: 'shop' } }],
  })
})

it('keeps other entries, their order, the current context and the namespace', () => {
  const existing = {
    'current-context': 'mine',
    contexts: [
      { name: 'shop', context: { cluster: 'old', user: 'old', namespace: 'front' } },
      { name: 'mine', context: { cluster: 'c', user: 'u' } },
    ],
    clusters: null,
    users: [{ name: 'shop', user: { token: 'old' } }],
    extensions: [{ name: 'x' }],
  }
  const merged = addCluster(existing, access)
  expect(merged).toMatchObject({ 'current-context': 'mine', extensions: [{ name: 'x' }] })
  expect(merged.contexts).toEqual([
    { name: 'shop', context: { cluster: 'shop', user: 'shop', namespace: 'front' } },
    existing.contexts[1],
  ])
  expect(merged.users).toEqual([{ name: 'shop', user: { 'client-key-data': 'KEY' } }])
  expect(addCluster(merged, access)).toEqual(merged)
  expect(addCluster(merged, { ...access, use: true })['current-context']).toBe('shop')
})
