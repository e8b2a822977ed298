import { type DelayProxy, startDelayProxy } from './delay-proxy.js'
import type { BenchHost } from './lib/inventory.js'
import type { TestBed } from './test-bed.js'

/** Returns the variables of a host behind a proxy. `ansible_host` is unchanged, because the nodes use it to reach each other. */
export const proxyVariables = (address: string, { port }: DelayProxy) => ({
  ansible_port: port,
  ansible_ssh_extra_args: `-o HostName=127.0.0.1 -o HostKeyAlias=${address}`,
})

/** Calls `work` with the arguments of an inventory that reaches these hosts through delay proxies. */
export async function withDelay<T>(
  bed: TestBed,
  hosts: readonly BenchHost[],
  roundTripMs: number,
  work: (args: readonly string[]) => Promise<T>,
): Promise<T> {
  const proxies = await Promise.all(
    hosts.map(({ address, port }) => startDelayProxy({ host: address, port }, roundTripMs / 2)),
  )
  const variables = hosts.map(({ name, address }, index) => [name, proxyVariables(address, proxies[index]!)])
  const inventory = JSON.stringify({ all: { hosts: Object.fromEntries(variables) } })
  try {
    const args = ['-i', bed.write('delayed.yaml', inventory)]
    // The record of a Node has the port of its host. With that of the proxy, the run would change it.
    const login = {
      ansible_host: '<%= ansible_host %>',
      ansible_port: 22,
      ansible_user: '<%= ansible_user %>',
    }
    return await work([
      ...args,
      '--template-extra-vars',
      '-e',
      JSON.stringify({ kube_login_variables: login }),
    ])
  } finally {
    await Promise.all(proxies.map((proxy) => proxy.close()))
  }
}
