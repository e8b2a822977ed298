import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { Lab } from '../../lab/lab.js'
import { waitFor } from '../../lab/run.js'
import { type Group, placeHosts, readCluster } from './inventory.js'
import { options } from './options.js'
import { type Build, logRun, type Outcome, oneLine, runFailing, runTsplay, testedBuild } from './program.js'
import { type Refusal, type Report, readReport } from './report.js'

export const isKubeadm = ({ vars }: Pick<Cluster, 'vars'>): boolean => vars.distribution === 'kubeadm'

/** Each word is an option, or a variable as NAME=VALUE or as JSON. */
const optionsOf = (words: readonly string[]): string[] =>
  words.flatMap((word) => (word.startsWith('-') ? [word] : ['-e', word]))

interface RunOptions {
  /** The allowed exit codes. Default: 0. */
  readonly exitCodes?: readonly number[]
  /** A directory with inventory.yaml. Default: that of the cluster. */
  readonly cwd?: string
  readonly build?: Build
}

/** The driver of all scenarios: a cluster in a lab. All state is stored in its inventory, so that another process can resume the test. */
export class Cluster {
  readonly dir: string
  readonly inventory: string

  /** The user that runs scripts on the hosts, if it is not the usual one with sudo. */
  protected login: 'root' | undefined

  constructor(
    readonly lab: Lab,
    readonly build: Build = testedBuild,
  ) {
    this.dir = join(lab.dir, 'cluster')
    this.inventory = join(this.dir, 'inventory.yaml')
  }

  /** Deletes the files of an earlier cluster. */
  clear(): void {
    rmSync(this.dir, { recursive: true, force: true })
    mkdirSync(this.dir, { mode: 0o700 })
  }

  /** Creates the cluster's inventory from the lab's inventory, with the firewall enabled. */
  configure(servers: readonly string[], agents: readonly string[]): void {
    this.clear()
    this.save(readCluster(this.lab.inventoryPath))
    this.set({
      firewall_enable: true,
      firewall_kind: 'ufw',
      cluster_drain: { timeout: 120 },
      kubeadm_timeout: 180,
    })
    // Earlier releases refuse this setting of the lab.
    if (options.tsplay) this.set({ kubeadm_network_policy: undefined })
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
    const login = [
      `--user=${vars.ansible_user}`,
      `--private-key=${vars.ansible_ssh_private_key_file}`,
      `--ssh-common-args=${vars.ansible_ssh_common_args}`,
    ]
    const words = ['init', `--from=${this.addressOf(this.servers[0]!)}`, ...login, '--output=plain', file]
    await this.run(words)
    this.save(parse(readFileSync(file, 'utf8').replace(/^( +)own-(\S+:)$/gm, '$1$2')).kubernetes)
    this.set({ cluster_context: vars.cluster_context, cluster_verify_image: vars.cluster_verify_image })
  }

  /** The variable that confirms a reset. */
  get confirmation(): string {
    return `confirm=${this.vars.cluster_context ?? 'k3s-ansible'}`
  }

  addAgent(name: string): void {
    const cluster = readCluster(this.inventory)
    cluster.children!.agent!.hosts![name] = { ansible_host: this.addressOf(name) }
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

  /** Runs tsplay with exactly these arguments. */
  run(
    words: readonly string[],
    { exitCodes = [0], cwd = this.dir, build = this.build }: RunOptions = {},
  ): Promise<Outcome> {
    return runTsplay(words, { program: build.program, cwd, logDir: this.dir, exitCodes })
  }

  /** Runs tsplay with exactly these arguments, and asserts that it fails with this problem. */
  runFailing(refusal: Refusal, words: readonly string[], cwd = this.dir): Promise<Report> {
    return runFailing(refusal, words, { program: this.build.program, cwd, logDir: this.dir })
  }

  /** Runs a command next to the inventory, as a user does. */
  tsplay(words: readonly string[], options: RunOptions = {}): Promise<Outcome> {
    const output = words.some((word) => word.startsWith('--output')) ? [] : ['--output=plain']
    return this.run([...words, '-i', 'inventory.yaml', ...output], options)
  }

  /** Runs a playbook, asserts success and returns its output. With `--yes`, it runs the command of that name. */
  async play(playbook: string, ...words: string[]): Promise<string> {
    return (await this.run(this.argumentsOf(playbook, words), { cwd: this.build.root })).output
  }

  /** Runs a playbook, asserts success and returns its results. */
  async report(playbook: string, ...words: string[]): Promise<Report> {
    return readReport(await this.play(playbook, ...words, '--output=jsonl'))
  }

  async changesNothing(playbook: string, ...words: string[]): Promise<void> {
    assert.deepEqual((await this.report(playbook, ...words)).changes, [])
  }

  /** Runs a playbook, asserts failure and returns the output as a single line. */
  async expectFailure(playbook: string, ...words: string[]): Promise<string> {
    const { output } = await this.run(this.argumentsOf(playbook, words), {
      cwd: this.build.root,
      exitCodes: [2],
    })
    return oneLine(output)
  }

  /** Asserts that a playbook fails with this problem, and returns the causes. A pattern is for a failure without a code. */
  async failsWith(refusal: Refusal | RegExp, playbook: string, ...words: string[]): Promise<string> {
    if (refusal instanceof RegExp) {
      const output = await this.expectFailure(playbook, ...words)
      assert.match(output, refusal)
      return output
    }
    const { problems } = await this.runFailing(refusal, this.argumentsOf(playbook, words), this.build.root)
    return problems.map(({ cause }) => cause).join('\n')
  }

  /** As `failsWith`, and asserts that the playbook stops or starts no node. */
  async refuses(refusal: Refusal | RegExp, playbook: string, ...words: string[]): Promise<string> {
    const before = await this.stateChangeTimes()
    const causes = await this.failsWith(refusal, playbook, ...words)
    assert.deepEqual(await this.stateChangeTimes(), before)
    return causes
  }

  /** Starts a playbook, and kills both it and kubeadm as soon as a file on the host matches `content`. */
  async kill(
    playbook: string,
    host: string,
    file: string,
    content: RegExp,
    ...words: string[]
  ): Promise<void> {
    await this.killWhen(playbook, () => content.test(this.read(host, file)), ...words)
    if (isKubeadm(this))
      await this.sh(host, "timeout 60 sh -c 'until pkill -9 -x kubeadm; do sleep 0.2; done'")
  }

  /** Starts a playbook, and kills it as soon as the condition holds. */
  async killWhen(playbook: string, isDue: () => boolean, ...words: string[]): Promise<void> {
    const child = spawn(process.execPath, [this.build.program, ...this.argumentsOf(playbook, words)], {
      cwd: this.build.root,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const output: Buffer[] = []
    child.stdout.on('data', (chunk) => output.push(chunk))
    const ended = once(child, 'close')
    await waitFor(() => child.exitCode !== null || isDue(), 900_000)
    child.kill('SIGKILL')
    await ended
    logRun(this.dir, [playbook], Buffer.concat(output).toString(), 'killed')
    assert.equal(
      child.signalCode,
      'SIGKILL',
      `${playbook} ended early:\n${Buffer.concat(output).subarray(-3000)}`,
    )
  }

  addressOf(host: string): string {
    return k3sHosts(this.lab).address(host)
  }

  /** Returns the controller's path of a file on a host. */
  pathOn(host: string, file: string): string {
    return join(this.lab.hosts.find(({ name }) => name === host)!.root, file)
  }

  /** Returns the content of a file on a host, or an empty string if it does not exist. */
  read(host: string, file: string): string {
    const path = this.pathOn(host, file)
    return existsSync(path) ? readFileSync(path, 'utf8') : ''
  }

  /** Runs a script as root, asserts success and returns its output. */
  async sh(host: string, script: string): Promise<string> {
    const { code, text } = await k3sHosts(this.lab, this.login).sh(host, script)
    assert.equal(code, 0, `${host}: ${script}\n${text}`)
    return text.trim()
  }

  onAll(script: string, hosts: readonly string[] = this.hosts): Promise<string[]> {
    return Promise.all(hosts.map((host) => this.sh(host, script)))
  }

  /** The kubectl command for use on a server. It connects through the virtual address, if there is one. */
  get kubectlCommand(): string {
    if (isKubeadm(this)) return 'kubectl --kubeconfig=/etc/kubernetes/admin.conf'
    const { api_vip } = this.vars
    return api_vip ? `k3s kubectl --server=https://${api_vip}:8443` : 'k3s kubectl'
  }

  kubectl(words: string, server = this.servers[0]!): Promise<string> {
    // Over WebSockets, `kubectl exec` sometimes discards an early message and logs an error.
    return this.sh(server, `KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false ${this.kubectlCommand} ${words}`)
  }

  protected save(cluster: Group): void {
    writeFileSync(this.inventory, stringify({ k3s_cluster: cluster }, { version: '1.1' }), { mode: 0o600 })
  }

  private argumentsOf(playbook: string, words: readonly string[]): string[] {
    const target = words.includes('--yes') ? playbook : join(this.build.root, `playbooks/${playbook}.yaml`)
    return [target, '-i', this.inventory, '--output=plain', ...optionsOf(words)]
  }

  private stateChangeTimes(): Promise<string[]> {
    return this.onAll('systemctl show -P StateChangeTimestampMonotonic k3s k3s-agent kubelet')
  }
}
