import assert from 'node:assert/strict'
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterStatus } from '../../../roles/lib/status/status.js'
import { type Lab, stateOf } from '../../lab/lab.js'
import { Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import type { Build } from '../driver/program.js'
import { removeNameServers } from '../k3s/services.js'
import { readerPod } from '../shared/absent.js'
import { busybox } from '../shared/canaries.js'
import { directoryOf, volumeManifest } from '../shared/in-use.js'

/** This agent has the volume, and survives every event. */
export const keeper = 'agent-1'

/** A cluster whose machines come and go. The other hosts of its lab are spares. */
export class LossyCluster extends Cluster {
  readonly isReal: boolean
  /** The words of the first command in the text of the last status. */
  firstCommand: string[] = []
  /** The package that an empty host gets, because it cannot reach a mirror. */
  firewall: 'ufw' | 'nftables' | undefined

  constructor(lab: Lab, build?: Build) {
    super(lab, build)
    const { k3s, kubeadm } = stateOf(lab.dir)
    this.isReal = Boolean(k3s ?? kubeadm)
    this.firewall = this.isReal && !kubeadm ? 'ufw' : undefined
  }

  /** Copies the inventory and the backups to another directory, and returns that. */
  clone(): string {
    const copy = `${this.dir}-clone`
    rmSync(copy, { recursive: true, force: true })
    cpSync(this.dir, copy, { recursive: true })
    return copy
  }

  async status(): Promise<ClusterStatus> {
    const { stdout } = await this.tsplay(['status', '--status-file', 'status.json'], { exitCodes: [0, 4] })
    this.firstCommand =
      /^ +tsplay (.*)$/m.exec(stdout)?.[1]?.replace(' -i inventory.yaml', '').split(' ') ?? []
    return JSON.parse(readFileSync(join(this.dir, 'status.json'), 'utf8'))
  }

  async cut(hosts: readonly string[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.lab.cut(host)))
  }

  async boot(hosts: readonly string[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.lab.boot(host)))
  }

  async reinstall(hosts: readonly string[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.lab.fresh(host)))
    const { firewall } = this
    if (firewall) await Promise.all(hosts.map((host) => this.lab.install(host, firewall)))
    if (this.isReal && !isKubeadm(this)) removeNameServers(this.lab, hosts)
  }

  unlist(hosts: readonly string[]): void {
    const stays = (host: string) => !hosts.includes(host)
    this.setGroups(this.servers.filter(stays), this.agents.filter(stays))
  }

  /** Lists empty spares in place of these hosts, which are all servers or all agents. */
  async substitute(hosts: readonly string[]): Promise<void> {
    const kind = this.servers.includes(hosts[0]!) ? 'server' : 'agent'
    const spares = this.lab.hosts
      .flatMap((host) => (host.kind === kind && !this.hosts.includes(host.name) ? host.name : []))
      .slice(0, hosts.length)
    await this.reinstall(spares)
    const swapped = (host: string) => spares[hosts.indexOf(host)] ?? host
    this.setGroups(this.servers.map(swapped), this.agents.map(swapped))
  }

  /** Writes the inventory of a new cluster. */
  describe(servers: readonly string[], agents: readonly string[]): void {
    this.configure(servers, agents)
    if (!isKubeadm(this))
      this.set({
        kubeadm_timeout: undefined,
        firewall_enable: this.isReal,
        firewall_api_from: this.isReal ? [`${stateOf(this.lab.dir).subnet}.1`] : [],
        k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'],
      })
  }

  /** Creates the cluster, with a Secret and a file in a volume. */
  async create(
    servers: readonly string[],
    agents: readonly string[],
    vars: Record<string, unknown> = {},
    build = this.build,
  ): Promise<void> {
    this.describe(servers, agents)
    this.set(vars)
    await this.reinstall(this.hosts)
    await this.tsplay(['apply', '--yes'], { build })
    await this.addData()
  }

  async addData(): Promise<void> {
    await this.sh(keeper, `mkdir -p ${directoryOf(this)} && echo paid >${directoryOf(this)}/invoice`)
    await this.kubectl(`apply -f - <<'END'\n${volumeManifest(this, keeper)}\nEND`)
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'canary' },
      data: { word: btoa('kept') },
    }
    await this.kubectl(`apply -f - <<'END'\n${JSON.stringify(secret)}\nEND`)
  }

  /** Asserts that the nodes are those of the inventory, that all servers have the Secret, and that the volume has its file. */
  async expectData(): Promise<void> {
    const nodes = await this.kubectl("get nodes -o 'jsonpath={.items[*].metadata.name}'")
    assert.deepEqual(nodes.split(' ').sort(), this.hosts.sort())
    for (const server of this.servers)
      assert.equal(await this.kubectl('get secret canary -o jsonpath={.data.word}', server), btoa('kept'))
    assert.equal(
      this.isReal ? await this.readInPod() : await this.sh(keeper, `cat ${directoryOf(this)}/invoice`),
      'paid',
    )
  }

  private async readInPod(): Promise<string> {
    await this.kubectl(`apply -f - <<'END'\n${readerPod(await busybox(this, keeper))}\nEND`)
    const text = await eventually(
      async () => (await this.kubectl('logs reader')) || assert.fail('no output yet'),
    )
    await this.kubectl('delete pod reader --force')
    return text
  }
}
