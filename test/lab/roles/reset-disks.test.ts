import { afterAll, beforeAll, expect, it } from 'vitest'
import { host, lab, runRole, sh } from './one-host.js'

beforeAll(() => lab.fresh(host))
afterAll(() => lab.fresh(host))

it('reset wipes the k3s disks and Cilium interfaces, but preserves volume data', async () => {
  await lab.install(host, 'iptables')
  const disks = '/srv/k3s/server/db /srv/k3s/agent /srv/k3s/storage /var/lib/kubelet'
  await sh(`mkdir -p /etc/rancher/k3s /var/lib/rancher /srv/volume; ln -s /srv/k3s /var/lib/rancher/k3s
    for disk in ${disks}; do mkdir -p $disk; mount -t tmpfs disk $disk; touch $disk/.old; done
    touch /srv/volume/data /srv/k3s/server/token
    for point in '/var/lib/kubelet/pods/a/pvc 1/mount' /srv/k3s/server/db/snapshots; do
      mkdir -p "$point"; mount --bind /srv/volume "$point"
    done
    ip link add cilium_host type veth peer name cilium_net; ip link add lxcbr0 type bridge; iptables -N CILIUM_INPUT`)
  const vars = { k3s_server_location: '/srv/k3s' }
  await runRole('k3s_reset', vars)
  expect(await sh('find /srv/k3s /srv/volume /var/lib/kubelet -type f')).toBe(
    '/srv/k3s/storage/.old\n/srv/volume/data',
  )
  expect(await sh("(ls /sys/class/net; iptables-save) | grep -iE 'cilium|lxc'")).toBe('lxcbr0')
  expect(await runRole('k3s_reset', vars)).toBe(0)
  await sh(`umount ${disks}; ip link delete lxcbr0`)
})
