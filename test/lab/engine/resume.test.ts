import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { hostOf, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { processesOf } from '../process.js'
import { sleep } from '../run.js'
import { configFolder } from '../transport/files.js'
import { seededRandom } from './faults/random.js'
import { type RunningProcess, start } from './faults/runs.js'

/**
 * Each run is killed at a random moment, on the controller or on the host, and resumed once. TSPLAY_RESUMES sets the number of
 * runs; the default is one per entry of `kinds`. A seed determines the kind of kill and its relative time within the run. Set
 * TSPLAY_RESUME_SEED to repeat one seed or a range (`21-60`). The seeds are split among the hosts, which run concurrently.
 */
const kinds = ['tsplay', 'sessions', 'tsplay', 'sessions', 'power'] as const
const count = Number(process.env.TSPLAY_RESUMES) || kinds.length
const [from = 1, to = from] = process.env.TSPLAY_RESUME_SEED?.split('-').map(Number) ?? [1, count]
const seeds = Array.from({ length: to - from + 1 }, (_, index) => from + index)
const hosts = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2'] as const

/** Each task depends on earlier changes, so a skipped task or a lost handler leaves a wrong file. */
const playbook = `- hosts: server,agent
  gather_facts: false
  vars: { dir: /srv/resume }
  handlers:
    - name: Load the configuration
      command: cp <%= dir %>/conf <%= dir %>/loaded
  tasks:
    - name: Read the name of the host
      command: uname -n
      register: node
      changed_when: false
    - name: Write the configuration
      copy: { content: "<%= version %>\\n", dest: <%= dir %>/conf }
      register: conf
      notify: Load the configuration
    - name: Remember what is to be written
      set_fact: { text: "<%= node.stdout %> <%= version %>" }
    - name: Write files
      copy: { content: "<%= item %> <%= text %>\\n", dest: "<%= dir %>/file-<%= item %>" }
      loop: [1, 2, 3, 4, 5, 6]
    - name: Work where the configuration is new
      when: conf.changed
      block:
        - name: Take the host out of service
          file: { path: <%= dir %>/up, state: absent }
        - name: Compile the configuration
          shell: "sleep 0.3; cp <%= dir %>/conf <%= dir %>/new; sleep 0.3; mv <%= dir %>/new <%= dir %>/compiled"
          register: compiled
        - name: Record the version
          lineinfile: { path: <%= dir %>/versions, line: "<%= version %> <%= compiled.rc %>", create: true }
      always:
        - name: Put the host into service
          copy: { content: up, dest: <%= dir %>/up }
    - name: Run the handlers
      meta: flush_handlers
    - name: Finish
      copy: { content: "<%= text %>\\n", dest: <%= dir %>/done }
`

const lab = openLab(ourLabDir())
const folder = configFolder(lab)
const path = folder.write('resume.yaml', playbook)

const run = (host: string, version: string, ...more: readonly string[]): RunningProcess =>
  start([
    ...['-i', `${lab.dir}/inventory.yaml`, '--output', 'plain', '--lock-wait', '90', '--limit', host],
    ...['--journal', join(folder.home, `journal-${host}`), '-e', `version=${version}`, ...more, path],
  ])

async function waitForExit(seconds: number, running: RunningProcess): Promise<number | null> {
  const code = await Promise.race([running.exitCode, sleep(seconds * 1000).then(() => 'hangs' as const)])
  if (code !== 'hangs') return code
  running.kill('SIGKILL')
  throw new Error(`it still runs after ${seconds} s:\n${running.output()}`)
}

/** Kills every process in a host's login sessions, including the running script. */
function killSessions(host: string): void {
  for (const pid of processesOf(hostOf(lab.dir, host).machine)) {
    try {
      if (/session-\S+\.scope|^sshd: (?!\/)/.test(read(pid, 'cgroup') + read(pid, 'cmdline')))
        process.kill(pid, 'SIGKILL')
    } catch {
      // The process has already exited.
    }
  }
}
const read = (pid: number, name: string): string => readFileSync(`/proc/${pid}/${name}`, 'utf8')

async function kill(kind: (typeof kinds)[number], host: string, running: RunningProcess): Promise<void> {
  if (kind === 'tsplay') running.kill('SIGKILL')
  if (kind === 'sessions') killSessions(host)
  if (kind === 'power') {
    await lab.cut(host)
    // The run may wait for the host and reconnect.
    await lab.boot(host)
  }
}

const expectedState = (host: string, version: string): string => {
  const files = [1, 2, 3, 4, 5, 6].map((item) => `${item} ${host} ${version}`)
  return [version, version, version, ...files, `${version} 0`, 'up', `${host} ${version}`].join('\n')
}
const printStateCommand = `cd /srv/resume; cat conf loaded compiled file-?; tail -n 1 versions; cat up; echo; cat done`

let durationMs = 3000
beforeAll(async () => {
  await Promise.all(hosts.map((host) => lab.exec(host, 'mkdir -p /srv/resume', 'root')))
  const first = hosts.map((host) => run(host, 'v0'))
  while (first.some((each) => each.output() === '')) await sleep(20)
  const startedAt = Date.now()
  for (const each of first) expect(await waitForExit(120, each), each.output()).toBe(0)
  durationMs = Date.now() - startedAt
})
afterAll(async () => {
  await Promise.all(hosts.map((host) => lab.exec(host, 'rm -rf /srv/resume', 'root')))
  folder.remove()
})

it.concurrent.each(
  hosts.map((host, index) => ({ host, own: seeds.filter((seed) => seed % hosts.length === index) })),
)(
  'one --resume completes a killed run on $host, and the next run changes nothing',
  async ({ host, own }) => {
    const failures: string[] = []
    for (const seed of own) {
      const version = `v${seed}`
      const kind = kinds[(seed + Math.floor(seed / hosts.length)) % kinds.length]!
      const killed = run(host, version)
      while (killed.output() === '') await sleep(20)
      await sleep(seededRandom(seed)() * durationMs)
      await kill(kind, host, killed)
      const code = await waitForExit(90, killed)
      const resumed = run(host, version, '--resume')
      const resumedCode = await waitForExit(90, resumed)
      // The run may have reconnected, or finished before the kill. A kill between its end and its exit leaves no exit code.
      const alreadyFinished =
        (code === 0 || code === null) &&
        resumedCode === 1 &&
        resumed.output().includes('nothing is left to do')
      const state = (await lab.exec(host, printStateCommand, 'root')).stdout.trim()
      const last = run(host, version)
      const lastCode = await waitForExit(90, last)
      const converged = (resumedCode === 0 || alreadyFinished) && state === expectedState(host, version)
      if (!converged || lastCode !== 0 || /changed=[1-9]/.test(last.output()))
        failures.push(
          [
            `seed ${seed} (${kind}, exit ${code})`,
            killed.output(),
            resumed.output(),
            state,
            last.output(),
          ].join('\n---\n'),
        )
    }
    expect(failures.join('\n=====\n')).toBe('')
  },
  300_000 + 90_000 * seeds.length,
)
