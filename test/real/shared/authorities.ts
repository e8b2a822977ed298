import assert from 'node:assert/strict'
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { combine } from '../../../runner/expression/helpers/data.js'
import { runOrThrow } from '../../lab/run.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'

const recipes = readFileSync(new URL('../../../docs/access.md', import.meta.url), 'utf8')
const block = (language: string, start: string): string =>
  new RegExp(`^\`\`\`${language}\n(${start}.*?)^\`\`\`$`, 'ms').exec(recipes)![1]!

/** Creates CAs in FOLDER/pki with the recipe from docs/access.md, signed by the root CA in the cluster's directory. */
export async function makeAuthorities(cluster: Cluster, folder: string): Promise<string> {
  const cwd = join(cluster.dir, folder)
  mkdirSync(cwd, { recursive: true })
  const recipe = block('sh', 'mkdir')
  const script = isKubeadm(cluster)
    ? recipe.replace(/ in .*; do/, ' in ca front-proxy-ca etcd/ca; do')
    : `${recipe}cat root-ca.crt >>pki/server-ca.crt`
  if (folder !== '.')
    for (const file of ['root-ca.crt', 'root-ca.key']) copyFileSync(join(cluster.dir, file), join(cwd, file))
  await runOrThrow('sh', ['-ec', script], { cwd })
  return join(cwd, 'pki')
}

const apiCa = (cluster: Cluster): string => (isKubeadm(cluster) ? 'ca' : 'server-ca')

/** Configures custom CAs, and checks that a mismatched key is rejected without connecting to a host. Run before `create`. */
export async function authorities(cluster: Cluster): Promise<void> {
  const root =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=root -days 4000 -addext keyUsage=critical,keyCertSign -keyout root-ca.key -out root-ca.crt'
  await runOrThrow('openssl', root.split(' '), { cwd: cluster.dir })
  const pki = await makeAuthorities(cluster, '.')
  copyFileSync(join(cluster.dir, 'root-ca.key'), join(pki, 'root-ca.key'))
  cluster.set({ cluster_ca_dir: 'pki' })
  if (isKubeadm(cluster))
    cluster.set(combine(cluster.vars, parse(block('yaml', 'kubeadm_files'))) as Record<string, unknown>)

  const mismatchedPki = await makeAuthorities(cluster, 'wrong')
  copyFileSync(join(pki, `${apiCa(cluster)}.key`), join(mismatchedPki, `${apiCa(cluster)}.key`))
  await cluster.refuses(
    ['wrong-setting', 'cluster_ca_dir', 'ca.key'],
    'cluster',
    `cluster_ca_dir=${mismatchedPki}`,
    'ansible_user=nobody',
  )
  await cluster.play('cluster', '--check')
  assert.equal(await cluster.sh('server-1', 'find /etc /var/lib -name "*ca.key"'), '')
}

/** Checks that API server certificates chain to the root CA, that no host has the root key, and that other CAs are rejected. */
export async function chain(cluster: Cluster): Promise<void> {
  const pki = join(cluster.dir, String(cluster.vars.cluster_ca_dir))
  const servedCerts = await cluster.onAll(
    'openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 2>/dev/null || true',
  )
  assert.notEqual(servedCerts[0], '')
  for (const input of servedCerts.filter(Boolean))
    await runOrThrow(
      'openssl',
      [
        'verify',
        '-no-CApath',
        '-no-CAstore',
        '-CAfile',
        'root-ca.crt',
        '-untrusted',
        `${apiCa(cluster)}.crt`,
      ],
      { cwd: pki, input },
    )
  const root = readFileSync(join(pki, 'root-ca.crt'), 'utf8').trim()
  assert.ok(
    (await cluster.kubectl("get configmap kube-root-ca.crt -o 'jsonpath={.data.ca\\.crt}'")).includes(root),
  )

  const line = readFileSync(join(pki, '../root-ca.key'), 'utf8').split('\n')[10]
  const found = await cluster.onAll(
    `grep -rlsF -D skip '${line}' /etc /root /home /tmp /var/tmp /var/lib/rancher/k3s/server || true`,
  )
  assert.equal(found.join(''), '')
  const other = await makeAuthorities(cluster, 'other')
  await cluster.refuses(['wrong-setting', 'cluster_ca_dir', 'server-1'], 'cluster', `cluster_ca_dir=${other}`)
}
