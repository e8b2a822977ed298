import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { stringify } from 'yaml'
import { writeTsplayImage } from '../../lab/kubeadm/tsplay-image.js'
import { stateOf } from '../../lab/lab.js'
import { labFiles } from '../../lab/paths.js'
import { waitFor } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { testedBuild } from '../driver/program.js'

const { program } = testedBuild

/** A lab host outside the cluster. It simulates many "light" hosts as user accounts, each with a home directory and a lock. */
const machine = 'agent-2'
const unit = 'fleet-sshd'
export const namespace = `fleet-${process.pid}`
export const lightHosts = Array.from({ length: 30 }, (_, index) => `light-${index + 1}`)

/** PAM is disabled so that logins do not start systemd sessions. */
const sshdOptions =
  '-p 2200 -o UsePAM=no -o MaxStartups=100 -o PidFile=none -o AuthorizedKeysFile=/etc/ssh/fleet-keys'

export interface StartedRun {
  interrupt(): void
  kill(): void
  output(): string
  /** Waits for the process to exit, asserts its exit code and returns its output. */
  expectExit(code: number): Promise<string>
}

/** A fixture with the light hosts, a project to run on them, and a cluster that has the tsplay image. */
export class Fleet {
  readonly dir: string
  readonly key: string
  private image = ''

  constructor(readonly cluster: Cluster) {
    this.dir = join(cluster.dir, 'fleet')
    this.key = labFiles(cluster.lab.dir).key
  }

  async up(files: Readonly<Record<string, string>>): Promise<void> {
    const { cluster, dir } = this
    const vars = {
      ansible_host: cluster.addressOf(machine),
      ansible_port: 2200,
      ansible_user: '{{ inventory_hostname }}',
      ansible_ssh_common_args: `-o UserKnownHostsFile=${labFiles(cluster.lab.dir).knownHosts}`,
    }
    const hosts = Object.fromEntries(lightHosts.map((name, index) => [name, { number: index + 1 }]))
    rmSync(dir, { recursive: true, force: true })
    for (const [name, text] of Object.entries({
      ...files,
      'hosts.yaml': stringify({ light: { hosts, vars } }),
    })) {
      mkdirSync(dirname(join(dir, name)), { recursive: true })
      writeFileSync(join(dir, name), text)
    }
    await Promise.all([
      this.importImage(),
      this.sh(`for name in ${lightHosts.join(' ')}; do useradd -p '*' -m -k /dev/null -d "/srv/$name" "$name"; done
install -m 644 /root/.ssh/authorized_keys /etc/ssh/fleet-keys
systemd-run --quiet --collect --unit=${unit} /usr/sbin/sshd -D ${sshdOptions}`),
      cluster.onAll(`ufw ${this.apiRule}`, cluster.servers),
      cluster.kubectl(`create namespace ${namespace}`),
    ])
    await cluster.kubectl(`label namespace ${namespace} pod-security.kubernetes.io/enforce=restricted`)
  }

  async down(): Promise<void> {
    await this.sh(`systemctl stop ${unit}; rm -f /etc/ssh/fleet-keys /run/hold
for name in ${lightHosts.join(' ')}; do userdel -f "$name"; done; rm -rf /srv/light-* /tmp/.tsplay-*`)
    await this.cluster.onAll(`ufw delete ${this.apiRule}`, this.cluster.servers)
    await this.cluster.kubectl(`delete namespace ${namespace} --wait=false --ignore-not-found`)
  }

  /** Runs a script as root on the machine of the light hosts. */
  sh(script: string): Promise<string> {
    return this.cluster.sh(machine, script)
  }

  /** Returns the light hosts that have this file in their home directory. */
  hostsWithFile(file: string): string[] {
    return lightHosts.filter((name) => existsSync(join(this.host(machine).root, 'srv', name, file)))
  }

  /** The path of the kubeconfig for runs. `start` rewrites the file each time. */
  get kubeconfig(): string {
    return join(this.cluster.dir, 'fleet-kubeconfig')
  }

  podOptions(shards: number): string[] {
    return ['--on=kubernetes', `--shards=${shards}`, `--image=${this.image}`, `--namespace=${namespace}`]
  }

  /** Starts tsplay in its own process group, as a shell would, with the first server's kubectl and kubeconfig. */
  start(words: readonly string[]): StartedRun {
    const { cluster, dir } = this
    const { root } = this.host(cluster.servers[0]!)
    const env = {
      ...process.env,
      PATH: `${root}/opt/tsplay-kubeadm/${cluster.vars.kubeadm_version}:${process.env.PATH}:${root}/usr/bin`,
      KUBECONFIG: this.kubeconfig,
      HOME: dir,
      TSPLAY_JOURNAL: join(dir, 'journal'),
    }
    copyFileSync(`${root}/etc/kubernetes/admin.conf`, this.kubeconfig)
    const args = [program, '--output=plain', `--private-key=${this.key}`, ...words]
    const child = spawn(process.execPath, args, { cwd: dir, env, detached: true, timeout: 400_000 })
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
    const ended = once(child, 'close')
    return {
      interrupt: () => process.kill(-child.pid!, 'SIGINT'),
      kill: () => child.kill('SIGKILL'),
      output: () => output,
      async expectExit(code) {
        await ended
        appendFileSync(join(cluster.dir, 'playbooks.log'), `$ ${words.join(' ')}\n${output}\n`)
        assert.equal(
          child.exitCode,
          code,
          `${words.join(' ')} ended with ${child.exitCode}:\n${output.slice(-3000)}`,
        )
        return output
      },
    }
  }

  /** Waits until every light host has this file. */
  async waitForFile(file: string, run: StartedRun): Promise<void> {
    const existsOnAll = () => this.hostsWithFile(file).length === lightHosts.length
    assert.ok(
      await waitFor(existsOnAll, 120_000),
      `not all hosts have ${file}:\n${run.output().slice(-3000)}`,
    )
  }

  /** The ufw rule that lets the test machine reach the API. */
  private get apiRule(): string {
    return `allow from ${stateOf(this.cluster.lab.dir).subnet}.1 to any port 8443 proto tcp`
  }

  private host(name: string) {
    return this.cluster.lab.hosts.find((host) => host.name === name)!
  }

  private async importImage(): Promise<void> {
    const work = join(this.dir, 'image')
    const [agent = ''] = this.cluster.agents
    mkdirSync(work)
    this.image = await writeTsplayImage(join(this.host(agent).root, 'root/tsplay.tar'), work)
    rmSync(work, { recursive: true })
    await this.cluster.sh(
      agent,
      'ctr --namespace k8s.io images import /root/tsplay.tar && rm /root/tsplay.tar',
    )
  }
}
