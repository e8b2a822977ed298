import { stateOf } from '../../../lab/lab.js'
import { runOrThrow } from '../../../lab/run.js'
import { readdress } from '../broken.js'
import type { Model, World } from './model.js'

const settingsOf = ({ isKubeadm }: Model) => (isKubeadm ? '/etc/kubernetes/tsplay' : '/etc/rancher/k3s')

/** Moves a host's settings and logs to a small, full file system, because the lab's disk is the machine's. */
export async function fillDisk(model: Model, { cluster }: World, host: string): Promise<void> {
  const settings = settingsOf(model)
  await cluster.sh(
    host,
    `set -e; mkdir -p ${settings}; mount -t tmpfs -o size=2m small /var/log
cp -a ${settings} /var/log/settings; mount --bind /var/log/settings ${settings}
cat /dev/zero >/var/log/junk 2>/dev/null || true`,
  )
  model.full = host
}

/** Moves the settings back, as the runs have left them. */
export async function freeDisk(model: Model, { cluster }: World): Promise<void> {
  if (model.full === undefined) return
  const settings = settingsOf(model)
  await cluster.sh(
    model.full,
    `set -e; umount --lazy ${settings}; rm -r ${settings}; cp -a /var/log/settings ${settings}; umount --lazy /var/log`,
  )
  model.full = undefined
}

export async function cut(model: Model, world: World, host: string): Promise<void> {
  if (model.full === host) await freeDisk(model, world)
  model.down.push(host)
  await world.cluster.lab.cut(host)
}

export async function boot(model: Model, { cluster }: World): Promise<void> {
  for (const host of model.down.splice(0)) await cluster.lab.boot(host)
}

/** Exchanges the addresses of two hosts, as new DHCP leases can. The inventory follows. */
export async function swap(model: Model, { cluster }: World, a: string, b: string): Promise<void> {
  const { lab } = cluster
  const last = (name: string) => Number(lab.hosts.find((host) => host.name === name)!.address.split('.')[3])
  const moves = [
    [a, 99],
    [b, last(a)],
    [a, last(b)],
  ] as const
  for (const [host, address] of moves) {
    await runOrThrow('ip', ['neighbour', 'flush', 'dev', stateOf(lab.dir).bridge])
    await readdress(cluster, host, address)
  }
  const running = lab.hosts.filter(({ name, kind }) => kind !== 'busybox' && !model.down.includes(name))
  await Promise.all(running.map(({ name }) => cluster.sh(name, 'ip neighbour flush all')))
  model.swapped = model.swapped ? undefined : [a, b]
}

export async function swapBack(model: Model, world: World): Promise<void> {
  if (model.swapped === undefined) return
  await boot(model, world)
  await swap(model, world, ...model.swapped)
}
