import { once } from 'node:events'
import { createReadStream } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { arch, repository } from '../../lab/kubeadm/images.js'
import { stateOf } from '../../lab/lab.js'
import type { Cluster } from '../driver/cluster.js'
import { registryImage, selfSigned } from './oci.js'
import { filesOf } from './repository.js'

/** Installs containerd 2, which only the next release of Debian has. */
const installContainerd2 = `set -e
sed -n 's/ trixie / forky /p' /etc/apt/sources.list >/etc/apt/sources.list.d/forky.list
printf 'Package: *\\nPin: release n=forky\\nPin-Priority: 1\\n' >/etc/apt/preferences.d/forky
apt-get update -q
apt-get install -qy -o Dpkg::Options::=--force-confold --no-install-recommends containerd/forky </dev/null
rm /etc/apt/sources.list.d/forky.list
containerd --version | grep -E ' v?2\\.'`

/**
 * Gives a new agent the defaults of a host with internet access: containerd 2, binaries from an HTTPS server with the paths of
 * dl.k8s.io, and images from a registry. Returns the paths that were served, and a function that stops the server.
 */
export async function useDownloads(cluster: Cluster, agent: string) {
  const [dir, files] = [join(cluster.dir, 'downloads'), await filesOf(cluster)]
  const address = `${stateOf(cluster.lab.dir).subnet}.1`
  const tls = await selfSigned(dir, `IP:${address}`)
  const trust = `cat >/usr/local/share/ca-certificates/downloads.crt <<END\n${tls.cert}END\nupdate-ca-certificates`
  const names = ['pause', 'kube-proxy', 'busybox', 'coredns']
  const [images] = await Promise.all([
    Promise.all(names.map((name) => registryImage(join(files, `${name}.tar`), join(dir, name)))),
    cluster.sh(agent, `${trust}\n${installContainerd2}`),
  ])
  const served: string[] = []
  const binaries = `/release/${cluster.vars.kubeadm_version}/bin/linux/${arch}/`
  const server = createServer(tls, ({ url = '' }, response) => {
    served.push(url)
    const image = images[names.indexOf(url.split('/')[3] ?? '')]
    if (url.startsWith('/v2/') && image) return image(url, response)
    const name = url.replace(binaries, '')
    if (!/^kube(adm|let|ctl)(\.sha256)?$/.test(name)) return response.writeHead(404).end()
    return createReadStream(join(files, name)).pipe(response)
  })
  await once(server.listen(0, address), 'listening')
  const url = `https://${address}:${(server.address() as AddressInfo).port}`
  cluster.setHostVars(agent, {
    airgap_dir: null,
    kubeadm_mirror: `${url}/release`,
    registries_config_yaml: { mirrors: { [repository.split('/')[0]!]: { endpoint: [url] } } },
  })
  return { served, close: () => server.close().closeAllConnections() }
}
