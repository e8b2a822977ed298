import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runAnsible, stopControlMasters } from './ansible.js'
import type { Bench } from './bench.js'
import { type Access, type BenchHost, renderInventory } from './lib/inventory.js'
import { type MixTask, renderPlaybook } from './lib/mix-tasks.js'
import { checkRecap } from './lib/recap.js'
import { median } from './lib/statistics.js'
import { manyHosts, withManyHosts } from './many-hosts.js'
import { table } from './page.js'
import { installPeers, peerTitle } from './peers.js'
import { type Finished, keepsConnections, runProcess, runTsplay, warmConnections } from './process.js'
import {
  checkResults,
  renderDeploy,
  renderPyinfraInventory,
  runPyinfra,
  withoutWildcards,
} from './pyinfra.js'
import type { TestBed } from './test-bed.js'

const tasks: readonly MixTask[] = [{ kind: 'command', cmd: 'true' }]
const rounds = { few: 9, many: 3 }
const withKeeper = 'tsplay --keep-connections'
const overSockets = 'ssh, over open control sockets'

/** Measures the total process time to run `true` on 10 and on 100 hosts. */
export const trueCommand: Bench = {
  name: 'true',
  run: {
    on: 'lab',
    async measure(bed) {
      await installPeers()
      const few = await medians(bed, bed.hosts, bed.access, rounds.few)
      const many = await withManyHosts(bed, (_, access) => medians(bed, manyHosts(100), access, rounds.many))
      const rows = [...few].map(([name, seconds]) => [name, seconds.toFixed(2), many.get(name)!.toFixed(2)])
      return `${table(['', '10 hosts, s', '100 hosts, s'], rows)}

Medians of ${rounds.few} and ${rounds.many} runs; Ansible ran once.`
    },
  },
}

/** Returns the median seconds for each program, measured in alternation. */
async function medians(
  bed: TestBed,
  hosts: readonly BenchHost[],
  access: Access,
  count: number,
): Promise<ReadonlyMap<string, number>> {
  const inventory = bed.write('true-hosts.yaml', renderInventory(hosts, access))
  const files = ['-i', inventory, bed.write('true.yaml', renderPlaybook(tasks))]
  const args = [...files, '-f', `${hosts.length}`, '--output', 'plain']
  const knownHosts = bed.write(
    'pyinfra_known_hosts',
    withoutWildcards(readFileSync(access.knownHosts, 'utf8'), hosts),
  )
  const pyinfraHosts = bed.write('true_hosts.py', renderPyinfraInventory(hosts, { ...access, knownHosts }))
  const deploy = bed.write('true.py', renderDeploy(tasks))
  const times = new Map<string, number[]>()
  const add = (name: string, { seconds }: Finished): void => {
    times.set(name, [...(times.get(name) ?? []), seconds])
    console.log(`${hosts.length} hosts, ${name}: ${seconds.toFixed(3)} s`)
  }
  const addPlaybook = (name: string, finished: Finished): void => {
    checkRecap(finished.stdout, hosts.length, 0)
    add(name, finished)
  }
  for (let round = 0; round < count; round++) {
    addPlaybook('tsplay', await runTsplay(args))
    await warmConnections(args)
    addPlaybook(withKeeper, await runTsplay(args, keepsConnections))
    const [login, again] = await runClients(hosts, access)
    add(overSockets, again)
    add('ssh, with login', login)
    const pyinfra = await runPyinfra(pyinfraHosts, deploy, hosts.length)
    checkResults(pyinfra.stderr, tasks, hosts.length, 0)
    add(peerTitle('pyinfra'), pyinfra)
  }
  addPlaybook(peerTitle('ansible-core'), await runAnsible(files, { forks: hosts.length }))
  return new Map([...times].map(([name, seconds]) => [name, median(seconds)]))
}

/** Runs one OpenSSH client per host concurrently, then again over the control sockets of the first run. */
async function runClients(hosts: readonly BenchHost[], access: Access): Promise<[Finished, Finished]> {
  const folder = mkdtempSync(join(tmpdir(), 'tsb-'))
  const options = [
    `ControlPath=${folder}/%C`,
    'ControlMaster=auto',
    'ControlPersist=60',
    `UserKnownHostsFile=${access.knownHosts}`,
    'IdentitiesOnly=yes',
    'BatchMode=yes',
    'LogLevel=ERROR',
  ]
  const urls = hosts.map(({ address, port }) => `ssh://${access.user}@${address}:${port}`)
  const ssh = `ssh -n -F /dev/null -i ${access.key} ${options.map((option) => `-o ${option}`).join(' ')}`
  const loop = `printf '%s\\n' ${urls.join(' ')} | xargs -P ${hosts.length} -I HOST ${ssh} HOST true >/dev/null 2>&1`
  try {
    return [await runProcess(['sh', '-c', loop]), await runProcess(['sh', '-c', loop])]
  } finally {
    await stopControlMasters(folder)
  }
}
