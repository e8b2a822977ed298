import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer as createProxy } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { stateOf } from '../../lab/lab.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readPlan } from '../shared/plan.js'
import { registryImage, selfSigned } from './oci.js'
import { filesOf } from './repository.js'

const login = { username: 'pull', password: 'pa"ss-of-the-registry' }

/** Starts a registry with one image, a private CA and basic auth. Its name, mirror.invalid, works only through the proxy. */
async function startRegistry(cluster: Cluster, dir: string) {
  const serveImage = await registryImage(join(await filesOf(cluster), 'busybox.tar'), dir)
  const expected = `Basic ${btoa(`${login.username}:${login.password}`)}`
  const server = createServer(await selfSigned(dir, 'DNS:mirror.invalid'), ({ url, headers }, response) => {
    if (headers.authorization !== expected)
      return response.writeHead(401, { 'www-authenticate': 'Basic realm="lab"' }).end()
    return serveImage(url!, response)
  })
  const proxy = createProxy().on('connect', ({ url }, socket) => {
    socket.on('error', () => {})
    if (url !== 'mirror.invalid:443') return socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    return server.emit('connection', socket)
  })
  const address = `${stateOf(cluster.lab.dir).subnet}.1`
  await once(proxy.listen(0, address).unref(), 'listening')
  return { url: `http://${address}:${(proxy.address() as AddressInfo).port}`, close: () => proxy.close() }
}

/** Adds a proxy and a private mirror to running nodes without restarting containers, and then removes them. */
export async function registry(cluster: Cluster): Promise<void> {
  const dir = join(cluster.dir, 'registry')
  const { url, close } = await startRegistry(cluster, dir)
  const processes = () => cluster.onAll('pgrep -x "etcd|kube-apiserver|kube-proxy|httpd"')
  // The pods of verify.yaml run httpd too, and may still be ending.
  await eventually(async () =>
    assert.doesNotMatch((await cluster.onAll('pgrep -ax httpd; exit 0')).join(), /\/tmp\/www/),
  )
  const before = await processes()
  const settings = {
    extra_install_envs: { HTTPS_PROXY: url },
    registry_files: [join(dir, 'ca.pem')],
    registries_config_yaml: {
      mirrors: { 'shop.invalid': { endpoint: ['https://mirror.invalid'] } },
      configs: {
        'mirror.invalid': { auth: login, tls: { ca_file: '/etc/rancher/k3s/registries.d/ca.pem' } },
      },
    },
  }
  try {
    cluster.set(settings)
    const { steps } = await readPlan(cluster, 'cluster')
    assert.ok(
      steps.some(({ action, note }) => action === 'restart' && note === 'container runtime'),
      JSON.stringify(steps),
    )
    const output = [
      await cluster.play('cluster', '--check', '--diff'),
      await cluster.play('cluster', '--diff', '-vv'),
    ]
    assert.doesNotMatch(output.join(), /of-the-registry/)
    assert.deepEqual(await processes(), before)
    await cluster.kubectl('run private --image=shop.invalid/busybox:1 --command -- sleep 999')
    await cluster.kubectl('wait pod/private --for=condition=Ready --timeout=60s')
    await cluster.kubectl('delete pod private --now')
    await cluster.changesNothing('cluster')
  } finally {
    close()
  }
  cluster.set(Object.fromEntries(Object.keys(settings).map((name) => [name, undefined])))
  await cluster.play('cluster')
  const findLeftovers =
    'grep -ail -e mirror.invalid -e _proxy= -r /etc/containerd /proc/$(pgrep -ox containerd)/environ; exit 0'
  assert.equal((await cluster.onAll(findLeftovers)).join(''), '')
}
