import { expect, it } from 'vitest'
import { k3sWords } from '../../../../roles/lib/k3s/command-line.js'

const defaults = { binary: 'k3s', dataDir: '/var/lib/rancher/k3s', port: 6443 }
const other = { binary: 'k3s', dataDir: '/data', port: 8443 }
const plain = '--etcd-s3=false --etcd-snapshot-compress=false'

it.each([
  [defaults, 'secrets-encrypt status', 'secrets-encrypt status'],
  [other, 'secrets-encrypt status', 'secrets-encrypt status --data-dir /data -s https://127.0.0.1:8443'],
  [other, 'certificate rotate', 'certificate rotate --data-dir /data'],
  [
    other,
    'certificate rotate-ca --path /x',
    'certificate rotate-ca --data-dir /data -s https://127.0.0.1:8443 --path /x',
  ],
  [other, 'token rotate', 'token rotate --data-dir /data -s https://127.0.0.1:8443'],
  [other, 'token create --ttl 1h', 'token create --data-dir /data --ttl 1h'],
  [defaults, 'etcd-snapshot save --name a', `etcd-snapshot save ${plain} --name a`],
  [other, 'etcd-snapshot delete a', 'etcd-snapshot delete --data-dir /data -s https://127.0.0.1:8443 a'],
  [other, 'server --cluster-reset', 'server --data-dir /data --cluster-reset'],
])('adds the data directory and server URL to a k3s command: %o, %s', (installation, words, expected) => {
  expect(k3sWords(installation, words.split(' ')).join(' ')).toBe(`k3s ${expected}`)
})

it('rejects an unknown k3s command', () => {
  expect(() => k3sWords(defaults, ['secrets-encrypt', 'now'])).toThrow("no command 'secrets-encrypt now'")
})
