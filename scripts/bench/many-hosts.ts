import { setTimeout as sleep } from 'node:timers/promises'
import { type Access, type BenchHost, renderInventory } from './lib/inventory.js'
import { runProcess } from './process.js'
import type { TestBed } from './test-bed.js'

/** Of 198.18.0.0/15, which RFC 2544 keeps for benchmarks. */
const range = '198.18.0.0/16'
const port = 2200

/** sshd as it is, but that it takes many at once and does not start a session of systemd-logind for each. */
const sshdConfig = `Port ${port}
HostKey /etc/ssh/ssh_host_ed25519_key
PermitRootLogin prohibit-password
UsePAM no
MaxStartups 2000
PidFile none
`

/**
 * One sshd on one lab host that answers at many addresses, each of which is a host to the controller. The route to
 * them, on the controller, is taken away at the end.
 * @param moreConfig lines for sshd_config
 */
export async function withManyHosts<T>(
  bed: TestBed,
  work: (inventory: (count: number) => string, access: Access) => Promise<T>,
  moreConfig = '',
): Promise<T> {
  const host = bed.hosts.at(-1)!
  const access = bed.accessAs(host.name)
  const existing = await runProcess(['ip', '-4', 'route', 'show', 'root', range])
  if (existing.stdout.trim() !== '')
    throw new Error(`there is a route to ${range} already: ${existing.stdout}`)
  const config = '/etc/ssh/tsplay-bench.conf'
  const unit = 'tsplay-bench-sshd'
  await bed.onHost(
    host.name,
    `systemctl stop ${unit} 2>/dev/null; printf '%s' '${sshdConfig}${moreConfig}' >${config}`,
  )
  await bed.onHost(
    host.name,
    `ip route replace local ${range} dev lo &&
    systemd-run --quiet --collect --unit=${unit} -p TasksMax=infinity -p LimitNOFILE=65536 /usr/sbin/sshd -D -f ${config}`,
  )
  await runProcess(['ip', 'route', 'add', range, 'via', host.address])
  try {
    return await work(
      (count) => bed.write(`many-${count}.yaml`, renderInventory(manyHosts(count), access)),
      access,
    )
  } finally {
    await bed.onHost(host.name, `systemctl stop ${unit}; rm -f ${config}`)
    await waitForClosedConnections()
    await runProcess(['ip', 'route', 'delete', range, 'via', host.address])
    await bed.onHost(host.name, `ip route delete local ${range} dev lo`)
  }
}

/** Without the route, the last packets of a kept connection would go to the default gateway. */
async function waitForClosedConnections(): Promise<void> {
  for (let tries = 0; tries < 150; tries++) {
    const { stdout } = await runProcess(['ss', '-Htn', 'exclude', 'time-wait', 'dst', range])
    if (stdout === '') return
    await sleep(500)
  }
  throw new Error(`connections to ${range} are still open, so its route stays until the lab is down`)
}

/** The first `count` of them. */
export function manyHosts(count: number): BenchHost[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `host-${index + 1}`,
    address: `198.18.${Math.floor(index / 250)}.${(index % 250) + 1}`,
    port,
  }))
}
