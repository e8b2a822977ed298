import { expect, it } from 'vitest'
import { k3sEncryptionSettings } from '../../../../roles/k3s_cluster/functions/encryption.js'
import { k3sEncryptionEdits } from '../../../../roles/k3s_restore/functions/flags.js'
import { kubeadmEncrypts } from '../../../../roles/kubeadm_cluster/functions/encryption.js'

const [on, off] = [{ 'secrets-encryption': true }, { 'secrets-encryption': false }]
const server = (settings: object) => ({ role: 'server', settings })
const empty = { role: null, settings: {}, datastore: null }

it.each([
  ['a new cluster', empty, empty, {}, on],
  ['a running cluster without encryption', server({}), server({}), {}, {}],
  ['a new server of that cluster', empty, server({}), {}, {}],
  ['a new server of an encrypted cluster', empty, server(on), {}, on],
  ['a server that has missed a restore', server(on), server(off), {}, off],
  ['a server that spells it differently', server({}), server(off), {}, {}],
  ['a server whose peers were not read', server({}), null, {}, {}],
  ['data without a service', { ...empty, datastore: 'etcd' }, null, {}, {}],
  ['data with keys', { ...empty, datastore: 'etcd', encryption_keys: true }, null, {}, on],
  ['an inventory that chooses', empty, empty, { k3s_given_settings: off }, {}],
  [
    'own keys',
    empty,
    empty,
    { k3s_given_settings: { 'kube-apiserver-arg': ['encryption-provider-config=/a'] } },
    {},
  ],
  ['an external database', empty, empty, { k3s_external_database: true }, {}],
])('k3s: chooses the encryption for %s', (_title, own, other, more, settings) => {
  const input = { k3s_given_settings: {}, k3s_external_database: false, servers: ['other'], own, ...more }
  expect(k3sEncryptionSettings({ ...input, hostvars: { other: { k3s_actual: other } } } as never)).toEqual(
    settings,
  )
})

it.each([
  ['secrets-encryption: true', 'secrets-encryption: false'],
  ["\t'--secrets-encryption' \\", "\t'--secrets-encryption=false' \\"],
  [
    '--secrets-encryption=true --secrets-encryption-provider=a',
    '--secrets-encryption=false --secrets-encryption-provider=a',
  ],
  ['secrets-encryption-provider: a', 'secrets-encryption-provider: a'],
])('k3s: a restore turns off %s', (before, after) => {
  const edits = k3sEncryptionEdits(['file'], false)
  expect(edits.reduce((text, [, from, to]) => text.replace(new RegExp(from!, 'gm'), to!), before)).toBe(after)
})

const recorded = (value: string) => ({
  facts: { kubeadm: { state: { fixed: `{"kubeadm_encrypt_secrets":"${value}"}` } } },
})
const found = (more: object) => ({ kube_installation: { kubeadm: { control_plane: true, ...more } } })

it.each([
  ['a new cluster', {}, {}, true],
  ['own keys', {}, { apiServer: { extraArgs: { 'encryption-provider-config': '/a' } } }, false],
  ['a cluster without encryption', recorded('false'), {}, false],
  ['an encrypted cluster', recorded('true'), {}, true],
  ['a cluster of another installer', found({}), {}, false],
  ['an encrypted server outside the run', found({ encrypts: true }), {}, true],
])('kubeadm: chooses the encryption for %s', (_title, other, config, isOn) => {
  expect(kubeadmEncrypts(['new', 'other'], { new: {}, other } as never, config as never)).toBe(isOn)
})
