import assert from 'node:assert/strict'
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { k3sHosts } from '../lab/k3s/hosts.js'
import { type Lab, stateOf } from '../lab/lab.js'
import { run, runOrThrow } from '../lab/run.js'
import { type Group, labVariables, placeHosts, readCluster } from './inventory.js'
import { balancerPort, channelPort, removeNameServers, startBalancer, startChannels } from './services.js'
import { databaseHost, keepsDefaults, type Topology, type TopologyName, topologies } from './topologies.js'

/** The tsplay build under test. */
export interface Build {
  /** The directory that contains playbooks/ and inventories/. */
  readonly root: string
  readonly program: string
}

export const buildIn = (root: string): Build => ({ root, program: join(root, 'dist/runner/cli.cjs') })

/** A test cluster in a lab. Its state is stored in `dir`, so that a later process can reuse the cluster. */
export class Cluster {
  readonly topology: Topology
  readonly hosts: readonly string[]
  readonly dir: string
  readonly inventory: string
  /** The address of the controller in the lab's network. */
  private readonly controller: string

  /** @param releases the initial k3s release and the upgrade target */
  constructor(
    readonly lab: Lab,
    readonly name: TopologyName,
    readonly build: Build,
    readonly releases: readonly [string, string],
  ) {
    this.topology = topologies[name]
    this.hosts = [...this.topology.servers, this.topology.agent]
    this.dir = join(lab.dir, `matrix-${name}`)
    this.inventory = join(this.dir, 'inventory.yaml')
    this.controller = `${stateOf(lab.dir).subnet}.1`
  }

  /** Starts the load balancer and the channel server. Returns a function that stops both. */
  async serve(): Promise<() => void> {
    const stopBalancer = await startBalancer(
      this.controller,
      this.topology.api.map(k3sHosts(this.lab).address),
    )
    const stopChannels = await startChannels(this.controller)
    return () => {
      stopBalancer()
      stopChannels()
    }
  }

  /** Writes the inventory of a new cluster. */
  async configure(vars: Record<string, unknown> = {}): Promise<void> {
    rmSync(this.dir, { recursive: true, force: true })
    mkdirSync(this.dir, { mode: 0o700 })
    if (['init', 'absent', 'unfinished', 'backups'].includes(this.name) || keepsDefaults(this.name))
      await runOrThrow(process.execPath, [
        this.build.program,
        'init',
        '--server',
        'a',
        '-u',
        'debian',
        this.inventory,
      ])
    else
      this.save(
        readCluster(
          join(
            this.build.root,
            `inventories/${['apply', 'broken', 'random'].includes(this.name) ? 'ha' : this.name}.yaml`,
          ),
        ),
      )
    this.setGroups({})
    if (this.vars.api_endpoint) this.set({ api_endpoint: this.controller, api_port: balancerPort })
    if (this.topology.datastore === 'external') {
      const endpoint = `postgres://k3s:lab-password@${k3sHosts(this.lab).address(databaseHost)}:5432/k3s`
      this.set({ token: 'the-token-of-all-servers', k3s_datastore_endpoint: endpoint })
    }
    this.set({ ...labVariables(this.lab), ...vars })
    if (this.name === 'absent') this.set({ firewall_enable: true, firewall_kind: 'ufw' })
    if (keepsDefaults(this.name)) this.set({ k3s_disable: undefined })
    this.selectRelease(this.releases[0])
  }

  get vars(): Record<string, unknown> {
    return readCluster(this.inventory).vars ?? {}
  }

  set(vars: Record<string, unknown>): void {
    this.save({ ...readCluster(this.inventory), vars: { ...this.vars, ...vars } })
  }

  /** Selects a k3s release: sets `k3s_version`, or points the channel at the release if the inventory uses one. */
  selectRelease(release: string): void {
    const url = `http://${this.controller}:${channelPort}/${release}`
    this.set(this.vars.k3s_channel ? { k3s_channel_url: url } : { k3s_version: release })
  }

  /** Writes the topology's hosts to the inventory. Entries in `groups` override the topology's groups. */
  setGroups(groups: Topology['groups']): void {
    const cluster = readCluster(this.inventory)
    placeHosts(this.lab, cluster, { ...this.topology.groups, ...groups })
    this.save(cluster)
  }

  setAgents(names: readonly string[]): void {
    this.setGroups({ [this.topology.pool]: names })
  }

  async freshHosts(hosts = this.hosts): Promise<void> {
    for (const host of hosts) await this.lab.fresh(host)
    removeNameServers(this.lab, hosts)
  }

  /** Runs a playbook, asserts success and returns the output. Each of `words` is an option or a NAME=VALUE variable. With `--yes`, `apply` is the command. */
  play(playbook: string, ...words: string[]): Promise<string> {
    return this.expectExit(0, playbook, words)
  }

  /** Runs a playbook, asserts failure and returns the output as a single line. */
  async expectFailure(playbook: string, ...words: string[]): Promise<string> {
    return (await this.expectExit(2, playbook, words)).replace(/\s+/g, ' ')
  }

  /** Asserts that a playbook fails with output matching `reason`, and does not stop or start k3s on any host. */
  async refuses(reason: RegExp, playbook: string, ...words: string[]): Promise<void> {
    const stateChangeTimes = () => this.onAll('systemctl show -P StateChangeTimestampMonotonic k3s k3s-agent')
    const before = await stateChangeTimes()
    assert.match(await this.expectFailure(playbook, ...words), reason)
    assert.deepEqual(await stateChangeTimes(), before)
  }

  /** Runs a script as root, asserts success and returns the output. */
  async sh(host: string, script: string): Promise<string> {
    // With sudo-rs, the login user needs a password.
    const { code, text } = await k3sHosts(this.lab, this.name === 'sudo-rs' ? 'root' : undefined).sh(
      host,
      script,
    )
    assert.equal(code, 0, `${host}: ${script}\n${text}`)
    return text.trim()
  }

  onAll(script: string, hosts = this.hosts): Promise<string[]> {
    return Promise.all(hosts.map((host) => this.sh(host, script)))
  }

  kubectl(words: string): Promise<string> {
    return this.sh(this.topology.api[0]!, `k3s kubectl ${words}`)
  }

  private save(cluster: Group): void {
    writeFileSync(this.inventory, stringify({ k3s_cluster: cluster }), { mode: 0o600 })
  }

  private async expectExit(expected: number, playbook: string, words: readonly string[]): Promise<string> {
    const options = words.flatMap((word) => (word.startsWith('-') ? [word] : ['-e', word]))
    const path = join(this.build.root, `playbooks/${playbook}.yaml`)
    const target = words.includes('--yes') ? playbook : path
    const argv = [this.build.program, target, '-i', this.inventory, '--output', 'plain', ...options]
    const { code, stdout, stderr } = await run(process.execPath, argv, {
      cwd: this.build.root,
      timeoutMs: 1_500_000,
    })
    const [command, output] = [[playbook, ...options].join(' '), stdout + stderr]
    appendFileSync(join(this.dir, 'playbooks.log'), `$ ${command}\n${output}\n`)
    assert.ok(code === expected, `${command} ended with ${code}:\n${output.slice(-3000)}`)
    return output
  }
}
