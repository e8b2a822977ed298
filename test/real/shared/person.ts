import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parse } from 'yaml'
import type { Cluster } from '../driver/cluster.js'

const alice = ['user=alice', 'namespace=shop']

function kubeconfigOf(cluster: Cluster) {
  const folder = join(cluster.dir, 'kubeconfigs')
  const path = join(folder, readdirSync(folder).find((name) => /^alice@.*\.yaml$/.test(name))!)
  const { clusters, users } = parse(readFileSync(path, 'utf8'))
  assert.equal(users.length, 1)
  assert.equal(statSync(path).mode & 0o777, 0o600)
  const decodeBase64 = (text: string) => Buffer.from(text, 'base64').toString()
  return {
    server: clusters[0].cluster.server as string,
    cacert: decodeBase64(clusters[0].cluster['certificate-authority-data']),
    cert: decodeBase64(users[0].user['client-certificate-data']),
    key: decodeBase64(users[0].user['client-key-data']),
  }
}

/** Lists or creates ConfigMaps in a namespace with the given kubeconfig, and returns the HTTP status. */
function statusOf(
  cluster: Cluster,
  { server, ...files }: ReturnType<typeof kubeconfigOf>,
  verb: 'list' | 'create',
  namespace: string,
) {
  const writeCommands = Object.entries(files).map(([name, text]) => `echo '${text}' >${name}`)
  const body =
    verb === 'create' ? `-H 'Content-Type: application/json' -d '{"metadata":{"generateName":"a-"}}'` : ''
  // Send the request from the agent, because the firewall allows only nodes to reach the API.
  return cluster.sh(
    cluster.hosts.at(-1)!,
    `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; ${writeCommands.join('; ')}
curl -sS --noproxy '*' -m 30 -o /dev/null -w '%{http_code}' --cacert cacert --cert cert --key key ${body} ${server}/api/v1/namespaces/${namespace}/configmaps`,
  )
}

/** Checks that a user has access to one namespace only, and loses it after revocation. */
export async function person(cluster: Cluster): Promise<void> {
  await cluster.lab.install(cluster.hosts.at(-1)!, 'curl')
  await cluster.kubectl(`apply -f - <<END\napiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\nEND`)
  await cluster.play('kubeconfig', ...alice, 'role=edit')
  const userKubeconfig = kubeconfigOf(cluster)
  assert.equal(await statusOf(cluster, userKubeconfig, 'create', 'shop'), '201')
  assert.equal(await statusOf(cluster, userKubeconfig, 'list', 'default'), '403')
  await cluster.changesNothing('kubeconfig', ...alice, 'role=edit')
  const { output } = await cluster.tsplay(['kubeconfig', '--for-user', 'alice', '--revoke'])
  assert.match(output, /revoke alice/)
  assert.doesNotMatch(output, /Add the cluster/)
  assert.equal(await statusOf(cluster, userKubeconfig, 'list', 'shop'), '403')
}

/** Checks invalid input, check mode, role changes, lifetimes, and group access that survives revocation. Run after `person`. */
export async function groups(cluster: Cluster): Promise<void> {
  const first = kubeconfigOf(cluster)
  await cluster.refuses(
    ['wrong-option', 'editor', 'shoq'],
    'kubeconfig',
    'user=bob',
    'role=editor',
    'namespace=shoq',
  )
  const file = join(cluster.dir, 'bob.yaml')
  await cluster.play(
    'kubeconfig',
    'user=bob',
    'role=view',
    'all_namespaces=true',
    `kubeconfig=${relative('.', file)}`,
    '--check',
  )
  assert.ok(!existsSync(file))
  assert.doesNotMatch(await cluster.kubectl('get csr,clusterrolebindings -o name'), /tsplay-user/)

  const output = await cluster.play(
    'kubeconfig',
    ...alice,
    'role=edit',
    'user_groups=dev,ops',
    'lifetime=2h',
    '--diff',
    '-vvv',
  )
  const groupKubeconfig = kubeconfigOf(cluster)
  for (const secret of [
    groupKubeconfig.key.split('\n')[1]!,
    Buffer.from(groupKubeconfig.key).toString('base64').slice(60, 120),
  ])
    assert.ok(!output.includes(secret), 'the key is in the output')
  const { validFrom, validTo } = new X509Certificate(groupKubeconfig.cert)
  assert.equal((Date.parse(validTo) - Date.parse(validFrom)) / 60_000, 125)
  assert.notEqual(groupKubeconfig.key, first.key)

  const reader = [...alice, 'role=view', 'lifetime=900d']
  await cluster.play('kubeconfig', ...reader, '--check')
  assert.equal(await statusOf(cluster, groupKubeconfig, 'create', 'shop'), '201')
  assert.match(await cluster.play('kubeconfig', ...reader), /earlier than requested/)
  await cluster.changesNothing('kubeconfig', ...reader)
  assert.equal(await statusOf(cluster, groupKubeconfig, 'create', 'shop'), '403')
  assert.equal(await statusOf(cluster, groupKubeconfig, 'list', 'shop'), '200')

  await cluster.kubectl('create rolebinding ops --clusterrole=view --group=ops')
  await cluster.play('kubeconfig', ...alice, 'revoke=true', '--check')
  assert.equal(await statusOf(cluster, groupKubeconfig, 'list', 'shop'), '200')
  await cluster.refuses(['user-access', 'alice', 'ops'], 'kubeconfig', 'user=alice', 'revoke=true')
  assert.equal(await statusOf(cluster, groupKubeconfig, 'list', 'shop'), '403')
  assert.equal(await statusOf(cluster, groupKubeconfig, 'list', 'default'), '200')
  await cluster.kubectl('delete rolebinding ops')
  await cluster.changesNothing('kubeconfig', 'user=alice', 'revoke=true')
}
