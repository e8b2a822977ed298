import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'

import { repository } from '../../lab/kubeadm/images.js'
import { containerdConfig, kubeadmVariables } from '../../lab/kubeadm/settings.js'
import { stateOf } from '../../lab/lab.js'
import type { Cluster } from '../driver/cluster.js'
import { createCanaries } from '../shared/canaries.js'
import { importImages, installContainerd, makeRepository } from './repository.js'

const write = (path: string, text: string): string =>
  `mkdir -p "$(dirname ${path})" && cat >${path} <<'END'\n${text}\nEND\n`

const containerd =
  (): string => `${containerdConfig() ?? 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n'}\
  sandbox_image = "${repository}/pause:3.10"
[plugins."io.containerd.grpc.v1.cri".cni]
  bin_dir = "/usr/lib/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
  options = { SystemdCgroup = true }`

/** Returns a script that sets up a custom pod network on a host: a bridge, routes to the other hosts, and no firewall. */
export function podNetwork({ lab }: Cluster, host: string): string {
  const subnetOf = (name: string) => `10.32.${lab.hosts.findIndex((each) => each.name === name)}.0/24`
  const ipam = { type: 'host-local', ranges: [[{ subnet: subnetOf(host) }]] }
  const plugins = [{ type: 'bridge', bridge: 'cni0', isDefaultGateway: true, hairpinMode: true, ipam }]
  return [
    'if command -v ufw; then ufw disable; fi\n',
    write('/etc/cni/net.d/10-own.conflist', JSON.stringify({ cniVersion: '1.0.0', name: 'own', plugins })),
    ...lab.hosts
      .filter(({ name }) => name !== host)
      .map(({ name, address }) => `ip route replace ${subnetOf(name)} via ${address}\n`),
  ].join('')
}

async function prepareHost(cluster: Cluster, host: string, packages: string): Promise<void> {
  await installContainerd(cluster, host)
  for (const name of ['kubeadm', 'kubelet', 'kubectl'])
    copyFileSync(join(packages, `${name}.deb`), cluster.pathOn(host, `srv/${name}.deb`))
  await cluster.sh(
    host,
    `set -e
${write('/etc/containerd/config.toml', containerd())}${podNetwork(cluster, host)}
sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
dpkg -i /srv/*.deb && rm /srv/*.deb && apt-mark hold kubeadm kubelet kubectl
echo 'KUBELET_EXTRA_ARGS="--max-pods=77 --node-labels=rack=a"' >/etc/default/kubelet
systemctl daemon-reload && systemctl enable kubelet && systemctl restart containerd`,
  )
  await importImages(cluster, host)
}

/** Returns the kubeadm configuration. controlPlaneEndpoint is set only if there are several servers. */
function configuration(cluster: Cluster): string {
  const lab = kubeadmVariables(stateOf(cluster.lab.dir))
  type Component = { extraArgs: object }
  const labConfig = lab.kubeadm_cluster_config as { etcd: { local: Component }; scheduler: Component }
  const withArgList = (component: Component) => ({
    ...component,
    extraArgs: Object.entries(component.extraArgs).map(([name, value]) => ({ name, value: String(value) })),
  })
  const address = cluster.addressOf(cluster.servers[0]!)
  return [
    {
      ...{ apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration' },
      ...{ kubernetesVersion: cluster.vars.kubeadm_version, imageRepository: repository },
      ...(cluster.servers.length > 1 ? { controlPlaneEndpoint: address } : {}),
      networking: { serviceSubnet: '10.100.0.0/16' },
      etcd: { local: { ...withArgList(labConfig.etcd.local), dataDir: '/srv/etcd' } },
      ...{ scheduler: withArgList(labConfig.scheduler), controllerManager: withArgList(labConfig.scheduler) },
    },
    {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      ...(lab.kubeadm_kubelet_config as object),
    },
    {
      apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
      kind: 'KubeProxyConfiguration',
      ...(lab.kubeadm_proxy_config as object),
    },
  ]
    .map((document) => stringify(document))
    .join('---\n')
}

/** Creates a cluster with `kubeadm init` and `kubeadm join` directly, and edits some files by hand. */
export async function plain(cluster: Cluster): Promise<void> {
  const [first, ...others] = cluster.servers as [string, ...string[]]
  const packages = await makeRepository(cluster)
  await Promise.all(cluster.hosts.map((host) => prepareHost(cluster, host, packages)))
  const line = await cluster.sh(
    first,
    `${write('/root/kubeadm.yaml', configuration(cluster))}kubeadm init --config /root/kubeadm.yaml >/dev/null &&
    kubeadm token create --print-join-command`,
  )
  const joinCommand = /^kubeadm join .*sha256:\w+/m.exec(line)![0]
  for (const host of others) {
    const output = await cluster.sh(
      first,
      'kubeadm init phase upload-certs --upload-certs --config /root/kubeadm.yaml',
    )
    await cluster.sh(host, `${joinCommand} --control-plane --certificate-key ${/^\w{64}$/m.exec(output)![0]}`)
  }
  for (const host of cluster.agents)
    await cluster.sh(
      host,
      `${joinCommand} --node-name own-${host} && echo 'podPidsLimit: 4000' >>/var/lib/kubelet/config.yaml && systemctl restart kubelet`,
    )
  await cluster.onAll(
    "sed -i 's/--bind-address=127.0.0.1/--bind-address=0.0.0.0/; s/cpu: 100m/cpu: 90m/' /etc/kubernetes/manifests/kube-scheduler.yaml",
    cluster.servers,
  )
  await createCanaries(cluster)
}
