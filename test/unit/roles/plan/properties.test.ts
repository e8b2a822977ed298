import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { dueOf } from '../../../../roles/lib/k3s/service/change.js'
import type { Installation } from '../../../../roles/lib/ownership/k3s/read.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import { entriesOf, summaryOf } from '../../../../roles/lib/plan/summary.js'
import type { Change } from '../../../../roles/lib/state/request.js'
import { isSlow } from '../../../slow.js'
import { runs } from '../../../support/properties.js'
import { cluster, type Host, restart, volumeOn } from './clusters.js'

vi.setConfig({ testTimeout: 180_000 })

const named = (minor: number) => `v1.${minor}.1+k3s1`
const mostly = <const T>(usual: T, ...rare: T[]) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 5 }, fc.constantFrom(...rare))

const hostSeed = fc.record({
  is: mostly('up', 'stopped', 'lost', 'new'),
  zone: fc.constantFrom('a', 'b', 'c'),
  /** Whether only the label of its node has the zone. */
  labelled: fc.boolean(),
  behind: mostly(0, 1, 2, 3),
  inLimit: mostly(true, false),
  leaves: mostly(false, true),
})

const seed = fc.record({
  servers: fc.array(hostSeed, { minLength: 1, maxLength: 7 }),
  agents: fc.array(hostSeed, { maxLength: 12 }),
  operation: fc.constantFrom('restart', 'reboot', 'upgrade', 'remove'),
  target: fc.constantFrom(32, 33, 34, 34, 35),
  volumes: fc.array(fc.array(fc.nat(18), { minLength: 1, maxLength: 2 }), { maxLength: 4 }),
  atOnce: fc.constantFrom(1, 2, 5, '25%', '50%', '100%'),
  batch: mostly<string | number | null>(null, 1, 3, '100%'),
  force: fc.boolean(),
  discardVolumes: mostly(false, true),
})

type Seed = ReturnType<typeof seed.generate>['value']

function build(given: Seed) {
  const { operation, batch, force, discardVolumes } = given
  const hosts = [
    ...given.servers.map((host, at) => ({ ...host, name: `s${at}`, minor: 33 - Math.min(host.behind, 1) })),
    ...given.agents.map((host, at) => ({ ...host, name: `a${at}`, minor: 33 - host.behind })),
  ]
  const members = hosts.filter(({ is }) => is !== 'new')
  const volumes = given.volumes
    .map((places) => [...new Set(places.flatMap((at) => members[at % members.length]?.name ?? []))])
    .filter((nodes) => nodes.length > 0)
  const described = hosts.map(({ name, is, zone, labelled, minor }): Host => {
    const place = labelled && is !== 'new' ? { node: { labels: { zone } } } : { zone }
    return { name, is, release: named(minor), ...place }
  })
  const { spec, state } = cluster(described, {
    agentsAtOnce: given.atOnce,
    volumes: volumes.map((nodes) => volumeOn(...nodes)),
  })
  const changes = hosts.flatMap(({ name: host, is, inLimit, leaves, minor }): Change[] => {
    if (operation === 'remove') return leaves && is !== 'new' ? [{ host, node: host, action: 'leave' }] : []
    if (is === 'lost' || !inLimit || (is === 'new' && operation !== 'upgrade')) return []
    if (operation === 'reboot') return [{ host, action: 'reboot', stops: 'pods' }]
    const release =
      operation === 'upgrade'
        ? { from: is === 'new' ? null : named(minor), to: named(given.target) }
        : undefined
    return [{ host, release, ...(is === 'up' ? restart : { action: is === 'new' ? 'join' : 'start' }) }]
  })
  const plan = planOf(spec, state, { phases: [{ name: 'own', changes }], batch, force, discardVolumes })
  const hostOf = (name: string) => hosts.find((host) => host.name === name)!
  const batches = plan.batches.map(({ turns }) => turns.map((turn) => ({ ...hostOf(turn.host), turn })))
  return { given, hosts, members, volumes, changes, spec, state, plan, batches }
}

type Case = ReturnType<typeof build>
const isServer = ({ name }: { name: string }) => name.startsWith('s')
const cases = (await fc.sample(seed, { numRuns: runs(10_000) })).map(build)

/** Checks each accepted plan that the rule applies to. At least 500 must, so that a plan that refuses everything fails. */
function forAccepted(applies: (each: Case) => boolean, holds: (each: Case) => boolean): void {
  const accepted = cases.filter((each) => each.plan.problems.length === 0 && applies(each))
  expect(accepted.length).toBeGreaterThan(runs(500))
  expect(accepted.find((each) => !holds(each))?.given).toBeUndefined()
}

it('gives every change exactly one turn', () => {
  const names = (all: readonly { host: string }[]) =>
    all
      .map(({ host }) => host)
      .sort()
      .join()
  forAccepted(
    ({ changes }) => changes.length > 0,
    ({ changes, plan }) => names(plan.batches.flatMap(({ turns }) => turns)) === names(changes),
  )
})

it('stops a working etcd member only while all others work', () => {
  forAccepted(
    ({ given, batches }) => given.operation !== 'remove' && batches.flat().some(isServer),
    ({ members, batches }) => {
      const all = members.filter(isServer)
      const down = new Set(all.filter(({ is }) => is !== 'up').map(({ name }) => name))
      return batches.every((batch) => {
        const stopped = batch.filter((host) => isServer(host) && host.is === 'up')
        const isSafe = stopped.every(({ turn }) => down.size === 0 && (turn.quorum || all.length === 1))
        for (const { name } of batch) down.delete(name)
        return isSafe && stopped.length <= 1
      })
    },
  )
})

it('removes etcd members only if a majority of the rest works, and without force all of it', () => {
  forAccepted(
    ({ given, batches }) => given.operation === 'remove' && batches.flat().some(isServer),
    ({ given, members }) => {
      const rest = members.filter((host) => isServer(host) && !host.leaves)
      const working = rest.filter(({ is }) => is === 'up').length
      return working > rest.length / 2 && (given.force || working === rest.length)
    },
  )
})

it('never takes two zones out together, nor more agents than the limit', () => {
  forAccepted(
    ({ given, members }) =>
      given.operation !== 'remove' && members.filter((host) => !isServer(host)).length > 1,
    ({ given, hosts, batches }) => {
      const limit = given.batch ?? given.atOnce
      const agents = hosts.filter((host) => !isServer(host) && host.is !== 'new').length
      const most =
        typeof limit === 'number' ? limit : Math.max(1, (agents * Number.parseInt(limit, 10)) / 100)
      return batches
        .map((batch) => batch.filter(({ is }) => is === 'up'))
        .every((out) => new Set(out.map(({ zone }) => zone)).size <= 1 && out.length <= most)
    },
  )
})

/** https://kubernetes.io/releases/version-skew-policy/ */
function isLegal(minors: ReadonlyMap<string, number>): boolean {
  const of = (wanted: boolean) =>
    [...minors].flatMap(([name, minor]) => (isServer({ name }) === wanted ? minor : []))
  const [oldest, newest] = [Math.min(...of(true)), Math.max(...of(true))]
  return newest - oldest <= 1 && of(false).every((minor) => minor <= oldest && newest - minor <= 3)
}

it('keeps the version skew legal after every batch', () => {
  const minorsOf = ({ members }: Case) => new Map(members.map(({ name, minor }) => [name, minor]))
  forAccepted(
    (each) => each.given.operation === 'upgrade' && each.members.some(isServer) && isLegal(minorsOf(each)),
    (each) => {
      const [minors, { target }] = [minorsOf(each), each.given]
      return each.batches.every((batch) => {
        const steps = batch.map((host) => ({ step: target - (minors.get(host.name) ?? target), host }))
        for (const { name } of batch) minors.set(name, target)
        return steps.every(({ step, host }) => step >= 0 && (step <= 1 || !isServer(host))) && isLegal(minors)
      })
    },
  )
})

it('loses a volume only with consent, and names it', () => {
  forAccepted(
    ({ given, volumes }) => given.operation === 'remove' && volumes.length > 0,
    ({ given, volumes, changes, plan }) =>
      volumes
        .filter((nodes) => nodes.every((node) => changes.some(({ host }) => host === node)))
        .every((nodes) => given.discardVolumes && plan.warnings.join().includes(volumeOn(...nodes).claim!)),
  )
})

it('has no step, warning or problem for a converged cluster', () => {
  const service = { outdated: false, ready: true, running: true, previous_release: null }
  const busy = (isSlow ? cases : cases.slice(0, runs(1000))).find(({ given, hosts, volumes }) => {
    const to = named(given.target)
    const { spec, state } = cluster(
      hosts.map(({ name, zone }) => ({ name, zone, release: to })),
      { agentsAtOnce: given.atOnce, volumes: volumes.map((nodes) => volumeOn(...nodes)) },
    )
    const changes = hosts.map((host) => {
      const actual = {
        role: isServer(host) ? 'server' : 'agent',
        installed: to,
        service: 'active',
        managed: true,
      } as Installation
      const wanted = {
        host: host.name,
        release: to,
        settings: null,
        creates: false,
        etcd: true,
        withoutNetwork: false,
        saves: true,
      }
      return dueOf({ actual, service, release: to, files: [], unregistered: false, runtime: null }, wanted)
        .change
    })
    const {
      batches,
      answers: _,
      names: _names,
      servers: _servers,
      converges: _converges,
      distribution: _distribution,
      ...findings
    } = planOf(spec, state, {
      converges: true,
      phases: [{ name: 'own', changes }],
    })
    return Object.values({ ...findings, ...summaryOf(entriesOf(batches, 0)) }).flat().length > 0
  })
  expect(busy?.given).toBeUndefined()
})
