import assert from 'node:assert/strict'
import { once } from 'node:events'
import { copyFileSync, createReadStream, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join, resolve } from 'node:path'
import { arch, sha256Of } from '../../lab/kubeadm/images.js'
import { stateOf } from '../../lab/lab.js'
import { must } from '../../lab/run.js'
import { createCanaries } from './canaries.js'
import type { Cluster } from './cluster.js'
import { leftovers } from './daily.js'

const spare = 'agent-2'
const filesOf = ({ vars }: Cluster): string =>
  join(String(vars.airgap_dir), String(vars.kubeadm_version), arch)
const rootOf = (cluster: Cluster, host: string): string =>
  cluster.lab.hosts.find(({ name }) => name === host)!.root

/** A new cluster whose etcd is a service of its server. */
export async function external(cluster: Cluster): Promise<void> {
  await cluster.sh(
    'server-1',
    '{ apt-get update -q && apt-get install -qy --no-install-recommends etcd-server; } </dev/null',
  )
  const config = {
    ...(cluster.vars.kubeadm_cluster_config as object),
    etcd: { external: { endpoints: ['http://127.0.0.1:2379'] } },
  }
  cluster.set({ kubeadm_cluster_config: config })
  await cluster.play('cluster')
  await createCanaries(cluster)
  await cluster.refuses(/external etcd/, 'backup')
}

/** A reset keeps that etcd and its data. */
export async function release(cluster: Cluster): Promise<void> {
  await cluster.play('reset', 'confirm=yes')
  await cluster.sh(
    'server-1',
    'test "$(systemctl show -P NRestarts etcd)" = 0 && pgrep -x etcd && ls /var/lib/etcd/default/member',
  )
}

/** Joins the spare host with the files of a directory as a web server, runs a check, and removes the host again. */
async function joinFrom(
  cluster: Cluster,
  dir: string,
  varsOf: (url: string) => object,
  check: string,
): Promise<void> {
  const server = createServer(({ url = '' }, response) =>
    createReadStream(join(dir, basename(url)))
      .on('error', () => response.writeHead(404).end())
      .pipe(response),
  )
  const address = `${stateOf(cluster.lab.dir).subnet}.1`
  await once(server.listen(0, address), 'listening')
  const { servers, agents } = cluster
  try {
    // Without airgap_dir, the images must be there already.
    for (const name of ['pause', 'kube-proxy', 'busybox', 'coredns'])
      copyFileSync(join(filesOf(cluster), `${name}.tar`), join(rootOf(cluster, spare), `srv/${name}.tar`))
    await cluster.sh(
      spare,
      '{ apt-get update -q && apt-get install -qy -o Dpkg::Options::=--force-confold --no-install-recommends containerd; } </dev/null && for file in /srv/*.tar; do ctr -n k8s.io images import $file; done',
    )
    cluster.place(servers, [...agents, spare])
    cluster.setHost(spare, {
      airgap_dir: null,
      ...varsOf(`http://${address}:${(server.address() as AddressInfo).port}`),
    })
    await cluster.play('scale')
    await cluster.sh(spare, check)
    assert.match(await cluster.play('cluster'), /no changes on/)
    await cluster.play('remove-node', `node=${spare}`)
    cluster.place(servers, agents)
    assert.equal(await cluster.sh(spare, leftovers(cluster)), '')
  } finally {
    server.close()
    server.closeAllConnections()
  }
}

export const mirror = (cluster: Cluster): Promise<void> =>
  joinFrom(cluster, filesOf(cluster), (url) => ({ kubeadm_mirror: url }), 'test -L /usr/local/bin/kubelet')

/** A signed apt repository with the names and versions of pkgs.k8s.io. */
async function makeRepository(cluster: Cluster): Promise<string> {
  const dir = join(cluster.dir, 'repository')
  const entries: string[] = []
  for (const name of ['kubeadm', 'kubelet', 'kubectl']) {
    const control = `Package: ${name}\nVersion: ${String(cluster.vars.kubeadm_version).slice(1)}-1.1\nArchitecture: ${arch}\nMaintainer: lab\nDescription: ${name}\n`
    for (const path of ['DEBIAN', 'usr/bin', 'usr/lib/systemd/system'])
      mkdirSync(join(dir, name, path), { recursive: true })
    writeFileSync(join(dir, name, 'DEBIAN/control'), control)
    copyFileSync(join(filesOf(cluster), name), join(dir, name, 'usr/bin', name))
    const unit =
      '[Service]\nExecStart=/usr/bin/kubelet\nRestart=always\n[Install]\nWantedBy=multi-user.target\n'
    if (name === 'kubelet') writeFileSync(join(dir, name, 'usr/lib/systemd/system/kubelet.service'), unit)
    await must('dpkg-deb', ['-Znone', '--build', name], { cwd: dir })
    const file = join(dir, `${name}.deb`)
    entries.push(
      `${control}Filename: ${name}.deb\nSize: ${readFileSync(file).length}\nSHA256: ${sha256Of(file)}\n`,
    )
  }
  const index = entries.join('\n')
  writeFileSync(join(dir, 'Packages'), index)
  writeFileSync(
    join(dir, 'Release'),
    `Date: ${new Date().toUTCString()}\nSHA256:\n ${sha256Of(join(dir, 'Packages'))} ${index.length} Packages\n`,
  )
  const sign = `export GNUPGHOME=$(mktemp -d) && trap 'gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
    gpg --batch --passphrase '' --quick-generate-key lab ed25519 sign && gpg --armor --export >Release.key && gpg --clearsign <Release >InRelease`
  await must('sh', ['-c', sign], { cwd: dir })
  return dir
}

export async function packages(cluster: Cluster): Promise<void> {
  const vars = (url: string) => ({ kubeadm_install: 'packages', kubeadm_package_repository: url })
  await joinFrom(cluster, await makeRepository(cluster), vars, 'apt-mark showhold | grep -x kubelet')
}

export async function chart(cluster: Cluster): Promise<void> {
  const helm = resolve(import.meta.dirname, '../../../.lab-kubernetes/helm3/bin/helm')
  copyFileSync(helm, join(rootOf(cluster, 'server-1'), 'usr/local/bin/helm'))
  await cluster.sh(
    'server-1',
    `mkdir -p /srv/chart/templates && cd /srv/chart && echo '{ apiVersion: v2, name: shop, version: 1.0.0 }' >Chart.yaml
    printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata: { name: shop-{{ .Values.size }} }' >templates/map.yaml`,
  )
  cluster.set({ k3s_charts: [{ name: 'shop', chart: '/srv/chart', namespace: 'shop', values: { size: 3 } }] })
  await cluster.play('addons')
  await cluster.kubectl('get configmap -n shop shop-3')
}
