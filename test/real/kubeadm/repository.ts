import { once } from 'node:events'
import { copyFileSync, createReadStream, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { arch, sha256Of } from '../../lab/kubeadm/images.js'
import { kubeadmFolder } from '../../lab/kubeadm/releases.js'
import { stateOf } from '../../lab/lab.js'
import { runOrThrow } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'

/** Returns the directory with the binaries and images of the inventory's release. */
export async function filesOf({ vars }: Cluster): Promise<string> {
  const release = String(vars.kubeadm_version)
  return join(await kubeadmFolder(release, console.error), release, arch)
}

const agentImages = ['pause', 'kube-proxy', 'busybox', 'coredns']
const serverImages = [...agentImages, 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

export const installContainerd = (cluster: Cluster, host: string): Promise<string> =>
  cluster.sh(
    host,
    `command -v containerd || { apt-get update -q &&
      apt-get install -qy -o Dpkg::Options::=--force-confold --no-install-recommends containerd containernetworking-plugins iptables; } </dev/null`,
  )

export async function importImages(cluster: Cluster, host: string): Promise<void> {
  for (const name of cluster.servers.includes(host) ? serverImages : agentImages)
    copyFileSync(join(await filesOf(cluster), `${name}.tar`), cluster.pathOn(host, `srv/${name}.tar`))
  await cluster.sh(
    host,
    'for file in /srv/*.tar; do ctr -n k8s.io images import $file && rm $file || exit; done',
  )
}

/** Serves the files of a directory to the hosts over HTTP. Only the base name of the URL path is used. */
export async function serve(cluster: Cluster, dir: string): Promise<{ url: string; close: () => void }> {
  const server = createServer(({ url = '' }, response) =>
    createReadStream(join(dir, basename(url)))
      .on('error', () => response.writeHead(404).end())
      .pipe(response),
  )
  const address = `${stateOf(cluster.lab.dir).subnet}.1`
  await once(server.listen(0, address), 'listening')
  const url = `http://${address}:${(server.address() as AddressInfo).port}`
  return { url, close: () => server.close().closeAllConnections() }
}

/** The systemd units in the packages. They start the kubelet with the same variables as the units from pkgs.k8s.io. */
const units: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  kubelet: {
    'kubelet.service':
      '[Service]\nExecStart=/usr/bin/kubelet\nRestart=always\nRestartSec=5\n[Install]\nWantedBy=multi-user.target\n',
  },
  kubeadm: {
    'kubelet.service.d/10-kubeadm.conf': `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
  },
}

/** Builds a signed apt repository with the package names and versions of pkgs.k8s.io. Returns its directory. */
export async function makeRepository(cluster: Cluster): Promise<string> {
  const dir = join(cluster.dir, `repository-${cluster.vars.kubeadm_version}`)
  if (existsSync(join(dir, 'InRelease'))) return dir
  const entries: string[] = []
  for (const name of ['kubeadm', 'kubelet', 'kubectl']) {
    const control = `Package: ${name}\nVersion: ${String(cluster.vars.kubeadm_version).slice(1)}-1.1\nArchitecture: ${arch}\nMaintainer: lab\nDescription: ${name}\n`
    for (const path of ['DEBIAN', 'usr/bin', 'usr/lib/systemd/system/kubelet.service.d'])
      mkdirSync(join(dir, name, path), { recursive: true })
    writeFileSync(join(dir, name, 'DEBIAN/control'), control)
    copyFileSync(join(await filesOf(cluster), name), join(dir, name, 'usr/bin', name))
    for (const [path, text] of Object.entries(units[name] ?? {}))
      writeFileSync(join(dir, name, 'usr/lib/systemd/system', path), text)
    await runOrThrow('dpkg-deb', ['-Znone', '--build', name], { cwd: dir })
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
  await runOrThrow('sh', ['-c', sign], { cwd: dir })
  return dir
}
