import { afterAll, beforeAll, expect } from 'vitest'
import { faultFile, type K3sHosts, k3sHosts } from '../../k3s/hosts.js'
import { type Lab, openLab } from '../../lab.js'
import { ourLabDir } from '../../ours.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from '../play.js'

export const servers = ['server-1', 'server-2', 'server-3']
export const hosts = [...servers, 'agent-1']
export const noChanges = Object.fromEntries(hosts.map((name) => [name, 0]))

const bin = '/var/lib/rancher/k3s/data/lab/bin'
/** Starts two fake containerd shims, whose children have a name that is hard to parse, and one unrelated process. */
export const startPods = `mkdir -p ${bin} && cp /bin/dash ${bin}/containerd-shim-runc-v2 && cp /bin/sleep '${bin}/1) S 1 (x'
echo "'${bin}/1) S 1 (x' \\$1; :" >${bin}/below
for time in 6001 6002; do
  setsid ${bin}/containerd-shim-runc-v2 -c 'sh ${bin}/below $0 & wait' $time >/dev/null 2>&1 &
done
setsid sleep 6003 >/dev/null 2>&1 & sleep 0.3`
/** Prints which processes of `startPods` are still running. */
export const listRemainingPods = "ps -eo args= | grep -o ' 600[123]$' | sort -u | tr -d '\\n'"

/** The cluster shared by all operations tests: three servers and an agent, with secrets encryption. */
export interface OperatedCluster {
  lab: Lab
  k3s: K3sHosts
  /** Extra inventory variables. The tests edit them as an operator would. */
  vars: Record<string, unknown>
  /** Writes the inventory and returns its path. */
  inventory(): string
  /** Runs a playbook with that inventory. */
  run(playbook: string, ...args: string[]): Promise<PlayResult>
  kubectl(words: string): Promise<string>
  /** Returns the Ready nodes, as reported by server-2. */
  ready(): Promise<string[]>
  /** Runs a command on every host. */
  runOnAll(command: string): Promise<Record<string, string>>
  /** Returns the start time of k3s on each host. */
  startTimes(): Promise<Record<string, string>>
  /**
   * Makes k3s fail or start slowly on a host until the returned function is called. The default fault is a permanent
   * error, which fails a run immediately.
   */
  injectStartFault(name: string, fault?: Record<string, unknown>): () => Promise<unknown>
}

function operatedCluster(): OperatedCluster {
  const lab = openLab(ourLabDir())
  const k3s = k3sHosts(lab)
  const vars: Record<string, unknown> = {
    // Responses can be slow on a busy machine.
    k3s_health_timeout: 60,
    token: 'the-token-of-the-inventory',
    server_config_yaml: 'secrets-encryption: true\n',
  }
  const inventory = (): string => {
    const data = readInventory(lab)
    delete data.k3s_cluster.children.agent.hosts['agent-2']
    Object.assign(data.k3s_cluster.vars, vars)
    return writeInventory(lab, 'operations', data)
  }
  const runOnAll = async (command: string): Promise<Record<string, string>> =>
    Object.fromEntries(
      await Promise.all(hosts.map(async (name) => [name, (await k3s.sh(name, command)).text.trim()])),
    )
  const kubectl = (words: string): Promise<string> => k3s.kubectl('server-2', words)
  return {
    lab,
    k3s,
    vars,
    inventory,
    run: (playbook, ...args) => play(inventory(), playbook, ...args),
    kubectl,
    ready: async () =>
      (await kubectl('get nodes --no-headers'))
        .split('\n')
        .flatMap((line) => (/^\S+\s+Ready\s/.test(line) ? [line.split(/\s+/)[0]!] : [])),
    runOnAll,
    startTimes: () => runOnAll('systemctl show -P ActiveEnterTimestampMonotonic k3s k3s-agent'),
    injectStartFault: (name, fault = { mode: 'fail', message: 'write token: no space left on device' }) => {
      k3s.setFaults(name, { faults: { start: fault } })
      // systemd would retry within seconds, but a plan refuses restarts while a server is down.
      return () => k3s.sh(name, `rm ${faultFile} && systemctl start k3s`)
    },
  }
}

/** Creates the cluster for the tests of a file. `prepare` runs on the fresh hosts. */
export function useCluster(prepare?: (lab: Lab) => Promise<void>): OperatedCluster {
  const cluster = operatedCluster()
  beforeAll(async () => {
    await Promise.all(hosts.map((name) => cluster.lab.fresh(name)))
    await prepare?.(cluster.lab)
    await cluster.k3s.sh('agent-1', 'sysctl -q -w net.ipv4.ip_forward=0')
    expect(failures(await cluster.run('cluster'))).toBe('')
    expect(await cluster.kubectl('create namespace precious')).toContain('created')
  })
  afterAll(async () => {
    await Promise.all([...hosts, 'agent-2'].map((name) => cluster.lab.fresh(name)))
  })
  return cluster
}

/** Returns the batches of a run, each as a space-separated list of hosts. */
export const batches = ({ events }: PlayResult): string[] =>
  events.flatMap((event) => (event.type === 'batch_started' ? [event.hosts.join(' ')] : []))
