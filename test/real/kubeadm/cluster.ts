import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parse, stringify } from 'yaml'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { Lab } from '../../lab/lab.js'
import { run, runOrThrow, waitFor } from '../../lab/run.js'
import { type Group, placeHosts, readCluster } from '../inventory.js'

const root = resolve(import.meta.dirname, '../../..')

/** A cluster in a lab, usually of kubeadm. All state is stored in its inventory, so that another process can resume the test. */
export class Cluster {
  readonly dir: string
  readonly inventory: string

  constructor(readonly lab: Lab) {
    this.dir = join(lab.dir, 'cluster')
    this.inventory = join(this.dir, 'inventory.yaml')
  }

  /** Creates the cluster's inventory from the lab's inventory, with the firewall enabled. */
  configure(servers: readonly string[], agents: readonly string[]): void {
    rmSync(this.dir, { recursive: true, force: true })
    mkdirSync(this.dir, { mode: 0o700 })
    this.save(readCluster(this.lab.inventoryPath))
    this.set({
      firewall_enable: true,
      firewall_kind: 'ufw',
      cluster_drain: { timeout: 120 },
      kubeadm_timeout: 180,
    })
    this.setGroups(servers, agents)
  }

  get vars(): Record<string, unknown> {
    return readCluster(this.inventory).vars ?? {}
  }

  get servers(): string[] {
    return Object.keys(readCluster(this.inventory).children!.server!.hosts!)
  }

  get agents(): string[] {
    return Object.keys(readCluster(this.inventory).children!.agent!.hosts!)
  }

  get hosts(): string[] {
    return [...this.servers, ...this.agents]
  }

  set(vars: Record<string, unknown>): void {
    this.save({ ...readCluster(this.inventory), vars: { ...this.vars, ...vars } })
  }

  setHostVars(agent: string, vars: object): void {
    const cluster = readCluster(this.inventory)
    Object.assign(cluster.children!.agent!.hosts![agent] as object, vars)
    this.save(cluster)
  }

  /** Replaces the inventory with the output of `tsplay init --from`, keeping the lab's host names. */
  async regenerateInventory(): Promise<void> {
    const [file, vars] = [join(this.dir, 'described.yaml'), this.vars]
    const addressOf = (name: string) => this.lab.hosts.find((host) => host.name === name)!.address
    const login = [
      `--user=${vars.ansible_user}`,
      `--private-key=${vars.ansible_ssh_private_key_file}`,
      `--ssh-common-args=${vars.ansible_ssh_common_args}`,
    ]
    const words = ['init', `--from=${addressOf(this.servers[0]!)}`, ...login, '--output=plain', file]
    this.log(
      words.join(' '),
      await runOrThrow(process.execPath, ['dist/runner/cli.cjs', ...words], {
        cwd: root,
        timeoutMs: 120_000,
      }),
    )
    this.save(parse(readFileSync(file, 'utf8').replace(/^( +)own-(\S+:)$/gm, '$1$2')).kubernetes)
    this.set({ cluster_context: vars.cluster_context, cluster_verify_image: vars.cluster_verify_image })
  }

  addAgent(name: string): void {
    const cluster = readCluster(this.inventory)
    const { address } = this.lab.hosts.find((host) => host.name === name)!
    cluster.children!.agent!.hosts![name] = { ansible_host: address }
    this.save(cluster)
  }

  setGroups(server: readonly string[], agent: readonly string[]): void {
    const cluster = readCluster(this.inventory)
    placeHosts(this.lab, cluster, { server, agent, etcd: Object.keys(cluster.children!.etcd?.hosts ?? {}) })
    this.save(cluster)
  }

  /** Sets the separate etcd hosts, and the variables of their group. */
  setEtcd(names: readonly string[], vars: Record<string, unknown>): void {
    const cluster = readCluster(this.inventory)
    cluster.children!.etcd = { hosts: Object.fromEntries(names.map((name) => [name, {}])), vars }
    this.save(cluster)
    this.setAgents(this.agents)
  }

  setAgents(names: readonly string[]): void {
    this.setGroups(this.servers, names)
  }

  /** Runs a playbook, asserts success and returns its output. Each of `words` is an option or a NAME=VALUE variable. */
  play(playbook: string, ...words: string[]): Promise<string> {
    return this.expectExit(0, playbook, words)
  }

  /** Runs a playbook and asserts that it fails with a message that matches `reason`. */
  async refuses(reason: RegExp, playbook: string, ...words: string[]): Promise<void> {
    assert.match(await this.expectFailure(playbook, ...words), reason)
  }

  /** Runs a playbook, asserts failure and returns the output as a single line. */
  async expectFailure(playbook: string, ...words: string[]): Promise<string> {
    return (await this.expectExit(2, playbook, words)).replace(/\s+/g, ' ')
  }

  /** Starts a playbook, and kills both it and kubeadm as soon as a file on the host matches `content`. */
  async kill(playbook: string, host: string, file: string, content: RegExp): Promise<void> {
    const child = spawn(process.execPath, this.argv(playbook, []), {
      cwd: root,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const output: Buffer[] = []
    child.stdout.on('data', (chunk) => output.push(chunk))
    const ended = once(child, 'close')
    await waitFor(() => child.exitCode !== null || content.test(this.read(host, file)), 900_000)
    child.kill('SIGKILL')
    await ended
    this.log(`${playbook} (killed)`, Buffer.concat(output).toString())
    assert.equal(
      child.signalCode,
      'SIGKILL',
      `${playbook} ended early:\n${Buffer.concat(output).subarray(-3000)}`,
    )
    await this.sh(host, 'pkill -9 -x kubeadm')
  }

  /** Returns the content of a file on a host, or an empty string if it does not exist. */
  read(host: string, file: string): string {
    const path = join(this.lab.hosts.find(({ name }) => name === host)!.root, file)
    return existsSync(path) ? readFileSync(path, 'utf8') : ''
  }

  /** Runs a script as root, asserts success and returns its output. */
  async sh(host: string, script: string): Promise<string> {
    const { code, text } = await k3sHosts(this.lab).sh(host, script)
    assert.equal(code, 0, `${host}: ${script}\n${text}`)
    return text.trim()
  }

  onAll(script: string, hosts = this.hosts): Promise<string[]> {
    return Promise.all(hosts.map((host) => this.sh(host, script)))
  }

  /** The kubectl command for use on a server. It connects through the virtual address, if there is one. */
  get kubectlCommand(): string {
    const { distribution, api_vip } = this.vars
    if (distribution !== 'k3s') return 'kubectl --kubeconfig=/etc/kubernetes/admin.conf'
    return api_vip ? `k3s kubectl --server=https://${api_vip}:8443` : 'k3s kubectl'
  }

  kubectl(words: string, server = this.servers[0]!): Promise<string> {
    // Over WebSockets, `kubectl exec` sometimes discards an early message and logs an error.
    return this.sh(server, `KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false ${this.kubectlCommand} ${words}`)
  }

  private save(cluster: Group): void {
    writeFileSync(this.inventory, stringify({ k3s_cluster: cluster }, { version: '1.1' }), { mode: 0o600 })
  }

  private argv(playbook: string, words: readonly string[]): string[] {
    const options = words.flatMap((word) => (word.startsWith('-') ? [word] : ['-e', word]))
    return ['dist/runner/cli.cjs', '-i', this.inventory, `${playbook}.yaml`, '--output', 'plain', ...options]
  }

  private log(command: string, output: string): void {
    appendFileSync(join(this.dir, 'playbooks.log'), `$ ${command}\n${output}\n`)
  }

  private async expectExit(expected: number, playbook: string, words: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await run(process.execPath, this.argv(playbook, words), {
      cwd: root,
      timeoutMs: 1_500_000,
    })
    const [command, output] = [[playbook, ...words].join(' '), stdout + stderr]
    this.log(command, output)
    assert.ok(code === expected, `${command} ended with ${code}:\n${output.slice(-3000)}`)
    return output
  }
}
