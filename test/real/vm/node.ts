import assert from 'node:assert/strict'
import { quote } from '../../../runner/expression/helpers/text.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { leftovers as k3sLeftovers } from '../k3s/leftovers.js'
import { again, leftovers as kubeadmLeftovers, verify } from '../kubeadm/daily.js'
import { busybox } from '../shared/canaries.js'
import { guestOf, onGuest } from './guest.js'

type Distribution = 'k3s' | 'kubeadm'
type Runtime = 'containerd' | 'docker'
type Driver = 'systemd' | 'cgroupfs'
type Step = (cluster: Cluster) => Promise<void>

const patience = 900_000

const driverCommands: Readonly<Record<Runtime, string>> = {
  containerd: `containerd config dump | grep -q 'SystemdCgroup = true' && echo systemd || echo cgroupfs`,
  docker: "docker info --format '{{.CgroupDriver}}'",
}

/** Checks that a pod runs in the virtual machine, under cgroup v2, and that the kubelet and its cgroup use the driver. */
async function checkPod(cluster: Cluster, driver: Driver): Promise<void> {
  const guest = guestOf(cluster.lab)
  await eventually(async () => {
    assert.match(await cluster.kubectl(`get node ${guest} --no-headers`), / Ready /)
    assert.equal(await cluster.kubectl('exec deployment/canary -- echo running'), 'running')
  }, patience)
  const { kubeletconfig } = JSON.parse(
    await cluster.kubectl(`get --raw /api/v1/nodes/${guest}/proxy/configz`),
  )
  assert.equal(kubeletconfig.cgroupDriver, driver)
  const cgroup = await onGuest(cluster.lab, 'cat /proc/"$(pgrep -n -f "^sleep 86399")"/cgroup')
  assert.match(cgroup, driver === 'systemd' ? /^0::\/kubepods\.slice\// : /^0::\/kubepods\//)
}

const create =
  (distribution: Distribution): Step =>
  async (cluster) => {
    const guest = guestOf(cluster.lab)
    const agents = guest === 'server-1' ? [] : [guest]
    const traits =
      'stat -fc %T /sys/fs/cgroup; swapon --noheadings; systemctl is-active apparmor systemd-resolved'
    assert.match(await onGuest(cluster.lab, traits), /^cgroup2fs\n\/dev\/vdb .*\nactive\nactive$/)
    cluster.configure(['server-1'], agents)
    // The lab's timeouts are for containers. The defaults follow cluster_timeout_factor.
    cluster.set({ distribution, cluster_drain: undefined, kubeadm_timeout: undefined })
    if (distribution === 'k3s')
      cluster.set({ k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'] })
    cluster.set({ ansible_timeout: 120 })
    if (distribution === 'kubeadm') cluster.setHostVars(guest, { node_prep_swap_off: true })
    await cluster.play('cluster')
    await cluster.kubectl(`apply -f - <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: { name: canary }
spec:
  selector: { matchLabels: { app: canary } }
  template:
    metadata: { labels: { app: canary } }
    spec:
      nodeSelector: { kubernetes.io/hostname: ${guest} }
      terminationGracePeriodSeconds: 1
      containers: [{ name: main, image: "${await busybox(cluster, 'server-1')}", command: [sleep, "86399"] }]
END`)
    await checkPod(cluster, 'systemd')
  }

/** Gives the virtual machine a runtime and a cgroup driver, and checks that the runtime and the kubelet report that driver. */
const use =
  (runtime: Runtime, driver: Driver): Step =>
  async (cluster) => {
    const guest = guestOf(cluster.lab)
    cluster.setHostVars(guest, { container_runtime: runtime, cgroup_driver: driver })
    const k3sOptions = [`--limit=${guest}`, 'cgroup_driver_drain=true']
    await cluster.play('cluster', ...(cluster.vars.distribution === 'k3s' ? k3sOptions : []))
    assert.equal(await onGuest(cluster.lab, driverCommands[runtime]), driver)
    await checkPod(cluster, driver)
  }

const criDockerdUnit = `[Unit]
After=docker.service
[Service]
ExecStart=/usr/local/bin/cri-dockerd --container-runtime-endpoint unix:///run/cri-dockerd.sock $PAUSE
Restart=always
[Install]
WantedBy=multi-user.target`

/** A kubeadm node cannot change its runtime, so the node leaves the cluster and joins again with Docker and cri-dockerd. */
const rejoinWithDocker =
  (criDockerd: string): Step =>
  async (cluster) => {
    const pause = await onGuest(cluster.lab, `grep -o -m 1 '[^"]*/pause:[^"]*' /etc/containerd/config.toml`)
    await cluster.play('remove-node', `node=${guestOf(cluster.lab)}`)
    const unit = criDockerdUnit.replace('$PAUSE', `--pod-infra-container-image ${pause}`)
    const script = `install /dev/stdin /usr/local/bin/cri-dockerd
      DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends docker.io docker-cli
      echo ${quote(unit)} >/etc/systemd/system/cri-docker.service
      systemctl enable --now cri-docker
      until [ -S /run/cri-dockerd.sock ]; do sleep 1; done`
    await onGuest(cluster.lab, script, `cat ${quote(criDockerd)}`)
    await use('docker', 'systemd')(cluster)
  }

/** Reboots the kernel, and checks that the firewall, the modules and the pod return. */
const reboot =
  (driver: Driver): Step =>
  async (cluster) => {
    const bootId = () => onGuest(cluster.lab, 'cat /proc/sys/kernel/random/boot_id')
    const before = await bootId()
    await cluster.play('reboot', `--limit=${guestOf(cluster.lab)}`)
    assert.notEqual(await bootId(), before)
    assert.match(await onGuest(cluster.lab, 'ufw status; lsmod'), /^Status: active.*\nbr_netfilter /s)
    const hasSwap = (await onGuest(cluster.lab, 'swapon --noheadings')) !== ''
    assert.equal(hasSwap, cluster.vars.distribution === 'k3s')
    await checkPod(cluster, driver)
  }

const reset: Step = async (cluster) => {
  await cluster.play('reset', cluster.confirmation)
  const script = cluster.vars.distribution === 'k3s' ? k3sLeftovers : kubeadmLeftovers(cluster)
  // Docker stays installed, and so does its containerd.
  const lines = (await cluster.sh(guestOf(cluster.lab), script))
    .split('\n')
    .filter((line) => !/^\S*\/(dockerd|containerd)( |$)/.test(line))
  assert.equal(lines.join('\n'), '')
}

/** The steps of a cluster whose server is a container and whose agent is a virtual machine. */
export function nodeSteps(distribution: Distribution, criDockerd?: string): Record<string, Step> {
  const isK3s = distribution === 'k3s'
  const toDocker = isK3s ? use('docker', 'systemd') : criDockerd && rejoinWithDocker(criDockerd)
  return {
    ...{ create: create(distribution), again, verify },
    ...(isK3s ? { containerd: use('containerd', 'systemd') } : {}),
    'containerd-cgroupfs': use('containerd', 'cgroupfs'),
    reboot: reboot('cgroupfs'),
    ...(toDocker ? { docker: toDocker, 'docker-cgroupfs': use('docker', 'cgroupfs') } : {}),
    reset,
  }
}

/** The steps of a single k3s server in a virtual machine. */
export const serverSteps = { create: create('k3s'), again, reboot: reboot('systemd'), reset }
