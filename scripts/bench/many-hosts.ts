import { setTimeout as sleep } from 'node:timers/promises'
import { type Access, type BenchHost, renderInventory } from './lib/inventory.js'
import { runProcess } from './process.js'
import type { TestBed } from './test-bed.js'

/** Part of 198.18.0.0/15, which RFC 2544 reserves for benchmarks. */
const range = '198.18.0.0/16'
const port = 2200

/** A default sshd, except that it accepts many concurrent logins and starts no systemd-logind session for each. */
const sshdConfig = `Port ${port}
HostKey /etc/ssh/ssh_host_ed25519_key
PermitRootLogin prohibit-password
UsePAM no
MaxStartups 2000
PidFile none
`

/**
 * Starts one sshd on a lab host that answers on many addresses, each of which the controller treats as a separate host.
 * Adds a route to these addresses on the controller, and removes it afterwards.
 * @param moreConfig additional lines for sshd_config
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

/** Waits for all connections to close. Once the route is removed, their last packets would go to the default gateway. */
async function waitForClosedConnections(): Promise<void> {
  for (let tries = 0; tries < 150; tries++) {
    const { stdout } = await runProcess(['ss', '-Htn', 'exclude', 'time-wait', 'dst', range])
    if (stdout === '') return
    await sleep(500)
  }
  throw new Error(`connections to ${range} are still open, so its route stays until the lab is down`)
}

/** Returns the first `count` simulated hosts. */
export function manyHosts(count: number): BenchHost[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `host-${index + 1}`,
    address: `198.18.${Math.floor(index / 250)}.${(index % 250) + 1}`,
    port,
  }))
}
