import { readIdentity } from '../../roles/lib/cluster/identity.js'
import { issue } from '../lab/k3s/src/pki/issue.js'

const base64 = (text: string): string => Buffer.from(text).toString('base64')

/** Returns a new CA, and the kubeconfig that k3s would write with it. */
export function newCluster() {
  const ca = issue({ commonName: 'k3s-server-ca', days: 10 })
  const credentials = (commonName = 'system:admin') => {
    const { cert, key } = issue({ commonName, ca, days: 10 })
    return { 'client-certificate-data': base64(cert), 'client-key-data': base64(key) }
  }
  const cluster = { 'certificate-authority-data': base64(ca.cert), server: 'https://127.0.0.1:6443' }
  const admin = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'default',
    clusters: [{ name: 'default', cluster }],
    users: [{ name: 'default', user: credentials() }],
    contexts: [{ name: 'default', context: { cluster: 'default', user: 'default' } }],
  }
  return { pem: ca.cert, identity: readIdentity(ca.cert, undefined)!, admin, credentials }
}
