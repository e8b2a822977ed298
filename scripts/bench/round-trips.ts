import { createTransport } from '../../runner/transport/index.js'
import type { Bench } from './bench.js'
import { type DelayProxy, measureRoundTrip, startDelayProxy } from './delay-proxy.js'
import { type Access, type BenchHost, renderInventory } from './lib/inventory.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, median, type Point, slope } from './lib/statistics.js'
import { table } from './page.js'
import { runTsplay } from './process.js'
import type { TestBed } from './test-bed.js'

/**
 * The one-way delays, in ms. A machine responds more slowly after being idle, so both networks have a delay: that overhead
 * then cancels out, and the difference between them is due to round trips alone.
 */
const delays = { far: Number(process.env.TSPLAY_BENCH_DELAY ?? 150), near: 50 }
const folder = '/opt/tsplay-bench-trips'
const repeats = 3
const connectSamples = 7

type Distance = 'far' | 'near'

/** A duration over the far and the near network in ms, and the number of round trips that the far proxy counted. */
type Timings = Readonly<Record<Distance | 'counted', number>>

/** The two simulated networks. */
interface Networks {
  readonly inventories: Readonly<Record<Distance, string>>
  readonly far: DelayProxy
}

interface Playbook {
  readonly tasks: readonly string[]
  readonly changed: number
}

/** Measures round trips per operation. Proxies in front of a host's sshd add enough latency to derive them from timings. */
export const roundTrips: Bench = {
  name: 'round-trips',
  run: {
    on: 'lab',
    async measure(bed) {
      const host = bed.hosts[0]!
      const access = bed.accessAs(host.name)
      await bed.onHost(host.name, `rm -rf ${folder} && mkdir ${folder}`)
      const target = { host: host.address, port: host.port }
      const proxies = {
        far: await startDelayProxy(target, delays.far),
        near: await startDelayProxy(target, delays.near),
      }
      const hostVia = (distance: Distance): BenchHost => ({
        name: distance,
        address: '127.0.0.1',
        port: proxies[distance].port,
      })
      try {
        const trip = (await measureRoundTrip(delays.far)) - (await measureRoundTrip(delays.near))
        return await measureAll(bed, hostVia('near'), hostVia('far'), proxies.far, access, trip)
      } finally {
        await Promise.all([proxies.far.close(), proxies.near.close()])
      }
    },
  },
}

async function measureAll(
  bed: TestBed,
  near: BenchHost,
  far: BenchHost,
  proxy: DelayProxy,
  access: Access,
  trip: number,
): Promise<string> {
  const inventories = {
    far: bed.write('far.yaml', renderInventory([far], access)),
    near: bed.write('near.yaml', renderInventory([near], access)),
  }
  const rows: string[][] = []
  const add = (
    what: string,
    target: number,
    { far: farMs, near: nearMs, counted }: Timings,
    digits = 2,
  ): void => {
    const trips = formatAndCheck(what, (farMs - nearMs) / trip, '≤', target, digits)
    rows.push([what, farMs.toFixed(1), nearMs.toFixed(1), trips, counted.toFixed(1)])
    console.log(rows.at(-1)!.join('  '))
  }
  const time = (playbook: Playbook): Promise<Timings> => timeBoth(bed, { inventories, far: proxy }, playbook)
  for (const playbook of [unchangedPlaybook(35), loopOf(100)])
    await runOnce(bed, inventories.near, playbook, 'any')
  const before = proxy.trips()
  add('connecting with a key, until the first script has answered', 9, {
    far: await timeConnect(far, access),
    counted: (proxy.trips() - before) / connectSamples,
    near: await timeConnect(near, access),
  })
  add(
    'each task that finds nothing to do',
    1.05,
    await slopes([5, 20, 35], (count) => time(unchangedPlaybook(count))),
  )
  add(
    'each task that changes something',
    2,
    await slopes([3, 18, 33], (count) => time(changingPlaybook(count))),
    1,
  )
  const [loop, without] = [await time(loopOf(100)), await time(unchangedPlaybook(0))]
  const loopOnly = {
    far: loop.far - without.far,
    near: loop.near - without.near,
    counted: loop.counted - without.counted,
  }
  add('a loop of 100 items that finds nothing to do, in all', 2, loopOnly)
  const head = ['what', 'far, ms', 'near, ms', 'round trips', 'counted']
  return `A round trip is ${trip.toFixed(1)} ms longer over the far network than over the near one.\n\n${table(head, rows)}`
}

async function slopes(
  counts: readonly number[],
  time: (count: number) => Promise<Timings>,
): Promise<Timings> {
  const points: Record<keyof Timings, Point[]> = { far: [], near: [], counted: [] }
  for (const count of counts) {
    const timings = await time(count)
    for (const name of ['far', 'near', 'counted'] as const) points[name].push([count, timings[name]])
  }
  return { far: slope(points.far), near: slope(points.near), counted: slope(points.counted) }
}

/** Returns the fastest of a few runs in ms, since other load can only add time. Alternates between the two networks. */
async function timeBoth(bed: TestBed, { inventories, far }: Networks, playbook: Playbook): Promise<Timings> {
  const fastest = { far: Number.POSITIVE_INFINITY, near: Number.POSITIVE_INFINITY }
  const before = far.trips()
  for (let i = 0; i < repeats; i++)
    for (const distance of ['far', 'near'] as const) {
      const elapsed = await runOnce(bed, inventories[distance], playbook, playbook.changed)
      fastest[distance] = Math.min(fastest[distance], elapsed)
    }
  return { ...fastest, counted: (far.trips() - before) / repeats }
}

async function runOnce(
  bed: TestBed,
  inventory: string,
  { tasks }: Playbook,
  changed: number | 'any',
): Promise<number> {
  const lines = tasks.map((task, index) => `    - { name: task ${index}, ${task} }`)
  const text = ['- hosts: all', '  gather_facts: false', '  tasks:', ...lines, ''].join('\n')
  const playbook = bed.write('trips.yaml', text)
  const stamp = `stamp=${Date.now()}`
  const { seconds, stdout } = await runTsplay(['-i', inventory, '-e', stamp, playbook, '--output', 'plain'])
  checkRecap(stdout, 1, changed)
  return seconds * 1000
}

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

/** Returns `count + 1` tasks that change nothing. The extra task makes the run connect even if `count` is 0. */
function unchangedPlaybook(count: number): Playbook {
  const kinds = [
    (n: number) => `copy: { dest: ${folder}/copy-${n}, content: "same", mode: "0644" }`,
    (n: number) => `lineinfile: { path: ${folder}/line, create: true, mode: "0644", line: line ${n} }`,
    (n: number) => `file: { path: ${folder}/folder-${n}, state: directory, mode: "0755" }`,
    () => `systemd: { name: ssh, state: started }`,
    () => `command: "true", changed_when: false`,
  ]
  return { tasks: numbers(count + 1).map((n) => kinds[n % kinds.length]!(n)), changed: 0 }
}

/** Returns tasks that always change. Omits `command`, which needs one round trip, and `systemd`, whose time varies. */
function changingPlaybook(count: number): Playbook {
  const kinds = [
    (n: number) => `copy: { dest: ${folder}/changed-${n}, content: <%= stamp %>, mode: "0644" }`,
    (n: number) =>
      `lineinfile: { path: ${folder}/lines, create: true, mode: "0644", line: <%= stamp %> ${n} }`,
    (n: number) => `file: { path: ${folder}/made-${n}-<%= stamp %>, state: directory, mode: "0755" }`,
  ]
  return { tasks: numbers(count).map((n) => kinds[n % kinds.length]!(n)), changed: count }
}

/** Returns one task that connects, followed by a loop over `count` items. */
function loopOf(count: number): Playbook {
  const loop = `copy: { dest: ${folder}/copy-<%= item %>, content: "same", mode: "0644" }, loop: [${numbers(count).join(', ')}]`
  return { tasks: [...unchangedPlaybook(0).tasks, loop], changed: 0 }
}

/** Returns the median time from the start of connecting until the first script has finished, in ms. */
async function timeConnect(
  { name, address, port }: BenchHost,
  { user, key, knownHosts }: Access,
): Promise<number> {
  const times: number[] = []
  for (let i = 0; i < connectSamples; i++) {
    const started = performance.now()
    const connection = await createTransport().connect({
      name,
      connection: 'ssh',
      address,
      port,
      user,
      identityFiles: [key],
      knownHostsFiles: [knownHosts],
      hostKeyPolicy: 'strict',
      connectTimeoutMs: 60_000,
    })
    const outcome = await connection.run({ body: 'echo here' })
    times.push(performance.now() - started)
    if (outcome.kind !== 'exited' || outcome.code !== 0)
      throw new Error(`the script: ${JSON.stringify(outcome)}`)
    await connection.close()
  }
  return median(times)
}
