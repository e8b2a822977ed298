import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { renderInventory } from '../../../test/lab/inventory.js'
import { type Lab, type LabHost, labDown, labUp, stateOf } from '../../../test/lab/lab.js'
import { isolateNetwork } from '../../../test/lab/network.js'
import { waitFor } from '../../../test/lab/run.js'
import { removeNameServers } from '../../../test/real/k3s/services.js'
import { proxyVariables } from '../delay.js'
import { type DelayProxy, startDelayProxy } from '../delay-proxy.js'

/** The agent that joins and leaves. */
export const spare = 'agent-3'

/** A lab, and the inventory of its cluster. */
export class Site {
  readonly inventory: string
  hasSpare = false
  token = 'the-token-of-the-benchmark'
  version: string
  manifests: string | undefined

  /** @param proxies by the address of their host; none without a delay */
  private constructor(
    readonly lab: Lab,
    readonly proxies: ReadonlyMap<string, DelayProxy>,
  ) {
    this.inventory = join(lab.dir, 'bench.yaml')
    this.version = lab.releases[0]!
    this.update({})
  }

  /** Recreates the lab. Without `k3s`, it has the stand-in. */
  static async fresh(
    dir: string,
    servers: number,
    k3s: string | undefined,
    roundTripMs: number,
  ): Promise<Site> {
    await labDown(dir)
    const lab = await labUp({ nodes: servers + 3, servers, ...(k3s && { k3s }) }, console.error, dir)
    await isolateNetwork(dir, stateOf(dir))
    removeNameServers(
      lab,
      lab.hosts.map(({ name }) => name),
    )
    const proxies = new Map<string, DelayProxy>()
    for (const { address } of roundTripMs > 0 ? lab.hosts : [])
      proxies.set(address, await startDelayProxy({ host: address, port: 22 }, roundTripMs / 2))
    return new Site(lab, proxies)
  }

  async closeProxies(): Promise<void> {
    for (const proxy of this.proxies.values()) await proxy.close()
  }

  get hosts(): LabHost[] {
    return this.lab.hosts.filter(({ name }) => this.hasSpare || name !== spare)
  }

  /** Changes the inventory. It suits both tsplay and k3s-ansible. */
  update(changes: Partial<Pick<Site, 'hasSpare' | 'token' | 'version' | 'manifests'>>): void {
    Object.assign(this, changes)
    const { dir } = this.lab
    const inventory = parse(renderInventory(dir, stateOf(dir)))
    for (const { name, kind, address } of this.proxies.size > 0 ? this.lab.hosts : [])
      Object.assign(
        inventory.k3s_cluster.children[kind].hosts[name],
        proxyVariables(address, this.proxies.get(address)!),
      )
    if (!this.hasSpare) delete inventory.k3s_cluster.children.agent.hosts[spare]
    Object.assign(inventory.k3s_cluster.vars, {
      token: this.token,
      api_endpoint: this.hosts.find(({ name }) => name === 'server-1')!.address,
      kubeconfig: join(dir, 'kubeconfig'),
      k3s_version: this.version,
      airgap_dir: join(dir, 'k3s', this.version),
      ...(this.manifests && { cluster_manifests: [this.manifests] }),
    })
    writeFileSync(this.inventory, stringify(inventory))
  }

  /** Waits until the nodes are those of the inventory, Ready and of its version, and Traefik answers on each. */
  async waitUntilReady(): Promise<void> {
    const isReady = async () => (await this.#nodesAreReady()) && (await this.#ingressAnswers())
    if (!(await waitFor(isReady, 600_000, 1000))) throw new Error('the cluster has not become ready')
  }

  /**
   * Restarts k3s if its cache of Secrets has stalled, and returns whether it had. Each list of Secrets would take 3 s longer.
   * A server that does not run counts as sound.
   */
  async cureStalledCache(): Promise<boolean> {
    const list = (query: string) =>
      `"$(k3s kubectl get --raw '/api/v1/namespaces/kube-system/secrets${query}' | grep -o '"uid":"[^"]*"' | sort)"`
    const script = `[ ${list('')} = ${list('?resourceVersion=0')} ] || { systemctl restart k3s && echo restarted; }`
    const { stdout } = await this.lab.exec('server-1', `! systemctl is-active -q k3s || ${script}`, 'root')
    if (stdout !== '') await this.waitUntilReady()
    return stdout !== ''
  }

  async #nodesAreReady(): Promise<boolean> {
    const { stdout } = await this.lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')
    const rows = stdout
      .trim()
      .split('\n')
      .map((line) => line.split(/\s+/))
    return (
      rows.length === this.hosts.length &&
      rows.every((row) => row[1] === 'Ready' && row.at(-1) === this.version)
    )
  }

  async #ingressAnswers(): Promise<boolean> {
    // The stand-in runs no containers.
    if (!stateOf(this.lab.dir).k3s) return true
    const answers = this.hosts.map(({ address }) =>
      fetch(`http://${address}/`, { signal: AbortSignal.timeout(1000) }).then(
        async (response) => (await response.text()).includes('404 page not found'),
        () => false,
      ),
    )
    return (await Promise.all(answers)).every(Boolean)
  }
}
