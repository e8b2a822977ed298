import type { Step } from '../../../roles/lib/plan/summary.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { Lab } from '../../lab/lab.js'
import { Cluster } from '../driver/cluster.js'
import { findPlan } from '../shared/plan.js'

const operations = /^(cluster|upgrade|certificates|reboot|patch|scale|remove-node|replace|restore|reset)$/
const disrupting = [
  'create',
  'join',
  'restart',
  'start',
  'stop',
  'reboot',
  'update',
  'leave',
  'wipe',
  'restore',
]
const kubeletEvent = 'systemd.*: (Started|Stopping) kubelet'
const containerEvent = 'CreateContainer.*Name:(etcd|kube-apiserver),.*returns'

/** Returns the host of each event in the journals since a time, in order. */
async function logged(lab: Lab, since: number, event: string): Promise<string[]> {
  const script = `journalctl -q -o short-unix --since @${Math.floor(since)} | grep -E '${event}' | cut -d ' ' -f 1`
  const events = await Promise.all(
    lab.hosts.map(async ({ name }) => {
      const { text } = await k3sHosts(lab).sh(name, script)
      return text.split('\n').map((time) => ({ name, time: Number(time) }))
    }),
  )
  const recent = events.flat().filter(({ time }) => time > since)
  return recent.sort((a, b) => a.time - b.time).map(({ name }) => name)
}

/** Whether the events follow the steps. One step can cause several events on a host. */
function follows(events: readonly string[], steps: readonly Step[]): boolean {
  const [step, ...later] = steps
  if (!step) return events.length === 0
  const foreign = events.findIndex((host) => !step.nodes.includes(host))
  const lengths = Array.from({ length: (foreign < 0 ? events.length : foreign) + 1 }, (_, length) => length)
  return lengths.some(
    (length) =>
      (step.conditional || step.nodes.every((node) => events.slice(0, length).includes(node))) &&
      follows(events.slice(length), later),
  )
}

/** A cluster that prints the plan before each operation, and compares it with the journals of the hosts. */
export class PlannedCluster extends Cluster {
  /** The operations that did not follow their plans. */
  readonly deviations: string[] = []

  /** After a killed run, the plan repeats steps that may have nothing left to restart. */
  private resumes = false

  override kill(...args: Parameters<Cluster['kill']>): Promise<void> {
    this.resumes = true
    return super.kill(...args)
  }

  override async play(playbook: string, ...words: string[]): Promise<string> {
    if (!operations.test(playbook) || words.includes('--check')) return super.play(playbook, ...words)
    const plan = findPlan(await this.report(playbook, ...words, '--check'))
    const steps = (plan?.steps ?? []).filter(({ action }) => disrupting.includes(action))
    const since = Date.now() / 1000
    const output = await super.play(playbook, ...words)
    // Until the stopped servers restore the quorum, the API servers of the others crash and restart by themselves.
    const starts = steps[0]?.action === 'start'
    const events = await logged(this.lab, since, starts ? kubeletEvent : `${kubeletEvent}|${containerEvent}`)
    const planned = steps.map(({ action, nodes }) => `${action} ${nodes.join('+')}`).join(', ')
    const seen = events.filter((host, at) => host !== events[at - 1]).join(', ')
    const line = `${playbook}.yaml planned [${planned}] and logged [${seen}]`
    console.log(line)
    // The kubelet of a removed node has already stopped when its host is wiped.
    const isOptional = ({ action }: Step) => this.resumes || (action === 'wipe' && playbook !== 'reset')
    const due = steps.map((step): Step => (isOptional(step) ? { ...step, conditional: true } : step))
    if (!follows(events, due)) this.deviations.push(line)
    this.resumes = false
    return output
  }
}
