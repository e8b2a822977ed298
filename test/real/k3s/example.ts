import { join } from 'node:path'
import { type Lab, stateOf } from '../../lab/lab.js'
import { Cluster } from '../driver/cluster.js'
import { labVariables, placeHosts, readCluster } from '../driver/inventory.js'
import type { Build } from '../driver/program.js'
import { balancerPort, channelPort, removeNameServers, startBalancer, startChannels } from './services.js'
import { databaseHost, keepsDefaults, type Topology, type TopologyName, topologies } from './topologies.js'

/** A k3s cluster whose inventory is a file of inventories/, or that of `tsplay init`. */
export class ExampleCluster extends Cluster {
  readonly topology: Topology
  /** The address of the controller in the lab's network. */
  private readonly controller: string

  /** @param releases the initial k3s release and the upgrade target */
  constructor(
    lab: Lab,
    readonly name: TopologyName,
    build: Build,
    readonly releases: readonly [string, string],
  ) {
    super(lab, build)
    this.topology = topologies[name]
    this.controller = `${stateOf(lab.dir).subnet}.1`
    // With sudo-rs, the usual user needs a password.
    if (name === 'sudo-rs') this.login = 'root'
  }

  override get servers(): string[] {
    return [...this.topology.servers]
  }

  override get agents(): string[] {
    return [this.topology.agent]
  }

  /** Starts the load balancer and the channel server. Returns a function that stops both. */
  async serve(): Promise<() => void> {
    const stopBalancer = await startBalancer(
      this.controller,
      this.topology.api.map((host) => this.addressOf(host)),
    )
    const stopChannels = await startChannels(this.controller)
    return () => {
      stopBalancer()
      stopChannels()
    }
  }

  /** Writes the inventory of a new cluster. */
  async copyExample(vars: Record<string, unknown> = {}): Promise<void> {
    this.clear()
    if (['init', 'absent', 'unfinished', 'backups'].includes(this.name) || keepsDefaults(this.name))
      await this.run(['init', '--server', 'a', '-u', 'debian', this.inventory], { cwd: this.build.root })
    else
      this.save(
        readCluster(
          join(
            this.build.root,
            `inventories/${['apply', 'broken', 'random'].includes(this.name) ? 'ha' : this.name}.yaml`,
          ),
        ),
      )
    this.placeGroups({})
    if (this.vars.api_endpoint) this.set({ api_endpoint: this.controller, api_port: balancerPort })
    if (this.topology.datastore === 'external') {
      const endpoint = `postgres://k3s:lab-password@${this.addressOf(databaseHost)}:5432/k3s`
      this.set({ token: 'the-token-of-all-servers', k3s_datastore_endpoint: endpoint })
    }
    this.set({ ...labVariables(this.lab), ...vars })
    if (this.name === 'absent') this.set({ firewall_enable: true, firewall_kind: 'ufw' })
    if (keepsDefaults(this.name)) this.set({ k3s_disable: undefined })
    this.selectRelease(this.releases[0])
  }

  /** Selects a k3s release: sets `k3s_version`, or points the channel at the release if the inventory uses one. */
  selectRelease(release: string): void {
    const url = `http://${this.controller}:${channelPort}/${release}`
    this.set(this.vars.k3s_channel ? { k3s_channel_url: url } : { k3s_version: release })
  }

  /** Writes the topology's hosts to the inventory. Entries in `groups` override the topology's groups. */
  placeGroups(groups: Topology['groups']): void {
    const cluster = readCluster(this.inventory)
    placeHosts(this.lab, cluster, { ...this.topology.groups, ...groups })
    this.save(cluster)
  }

  override setAgents(names: readonly string[]): void {
    this.placeGroups({ [this.topology.pool]: names })
  }

  async freshHosts(hosts: readonly string[] = this.hosts): Promise<void> {
    for (const host of hosts) await this.lab.fresh(host)
    removeNameServers(this.lab, hosts)
  }

  override kubectl(words: string, server = this.topology.api[0]!): Promise<string> {
    return this.sh(server, `k3s kubectl ${words}`)
  }
}
