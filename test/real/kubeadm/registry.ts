import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdirSync, readFileSync } from 'node:fs'
import { createServer as createProxy } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { sha256Of } from '../../lab/kubeadm/images.js'
import { stateOf } from '../../lab/lab.js'
import { runOrThrow } from '../../lab/run.js'
import { eventually } from '../canaries.js'
import type { Cluster } from './cluster.js'
import { filesOf } from './repository.js'

const login = { username: 'pull', password: 'pa"ss-of-the-registry' }

/** Starts a registry with one image, a private CA and basic auth. Its name, mirror.invalid, works only through the proxy. */
async function startRegistry(cluster: Cluster, dir: string) {
  mkdirSync(dir, { recursive: true })
  await runOrThrow('tar', ['-C', dir, '-xf', join(await filesOf(cluster), 'busybox.tar')])
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=mirror -keyout key.pem -out ca.pem -addext'
  await runOrThrow('openssl', [...request.split(' '), 'subjectAltName=DNS:mirror.invalid'], { cwd: dir })
  const read = (name: string) => readFileSync(join(dir, name))
  const blobs = new Map<string, Buffer>()
  const blob = (type: string) => (name: string) => {
    const digest = `sha256:${sha256Of(join(dir, name))}`
    blobs.set(digest, read(name))
    return { mediaType: `application/vnd.oci.image.${type}`, digest, size: read(name).length }
  }
  const [{ Config, Layers }] = JSON.parse(read('manifest.json').toString())
  const mediaType = 'application/vnd.oci.image.manifest.v1+json'
  const manifest = JSON.stringify({
    ...{ schemaVersion: 2, mediaType },
    ...{ config: blob('config.v1+json')(Config), layers: Layers.map(blob('layer.v1.tar')) },
  })
  const expected = `Basic ${btoa(`${login.username}:${login.password}`)}`
  const server = createServer(
    { key: read('key.pem'), cert: read('ca.pem') },
    ({ url, headers }, response) => {
      if (headers.authorization !== expected)
        return response.writeHead(401, { 'www-authenticate': 'Basic realm="lab"' }).end()
      const body = blobs.get(/sha256:\w+/.exec(url!)?.[0] ?? '') ?? manifest
      return response.writeHead(200, { 'content-type': mediaType, 'content-length': body.length }).end(body)
    },
  )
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
    const output = [
      await cluster.play('cluster', '--check', '--diff'),
      await cluster.play('cluster', '--diff', '-vv'),
    ]
    assert.match(output[0]!, /restart.*\(containerd\)/)
    assert.doesNotMatch(output.join(), /of-the-registry/)
    assert.deepEqual(await processes(), before)
    await cluster.kubectl('run private --image=shop.invalid/busybox:1 --command -- sleep 999')
    await cluster.kubectl('wait pod/private --for=condition=Ready --timeout=60s')
    await cluster.kubectl('delete pod private --now')
    assert.match(await cluster.play('cluster'), /no changes on/)
  } finally {
    close()
  }
  cluster.set(Object.fromEntries(Object.keys(settings).map((name) => [name, undefined])))
  await cluster.play('cluster')
  const findLeftovers =
    'grep -ail -e mirror.invalid -e _proxy= -r /etc/containerd /proc/$(pgrep -ox containerd)/environ; exit 0'
  assert.equal((await cluster.onAll(findLeftovers)).join(''), '')
}
