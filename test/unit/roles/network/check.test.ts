import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checkedNodes, pairsOf, unreadyNotes } from '../../../../roles/lib/status/network/pairs.js'
import type { StartedPods } from '../../../../roles/lib/status/network/pods.js'
import { resultOf } from '../../../../roles/lib/status/network/result.js'

const known = (name: string, more = {}) => ({
  ...{ member: null, cordoned: false, voter: false, etcd: false },
  name,
  host: name,
  ready: true,
  version: 'v1.34.1',
  server: name.startsWith('s'),
  addresses: [`${name}.address`],
  ...more,
})
const nodes = checkedNodes(['a'], [known('a'), known('s')], ['s', 'a'])
const pod = (node: string, address = '', phase = 'Pending', event: string | null = null) => ({
  node,
  address,
  phase,
  event,
})
const withPods = (...pods: ReturnType<typeof pod>[]): StartedPods => ({ pods, refusal: null })
const started = withPods(pod('s', '10.42.0.2'), pod('a', '10.42.1.2'))
const result = (fromServer: string, pods = started, ports = ['8472/udp']) =>
  resultOf(nodes, pods, (host) => [host === 's' ? `10.42.1.2 ${fromServer}` : '10.42.0.2 reached'], ports)

it('a new node is paired with a Ready server of the run', () => {
  const all = [known('a1'), known('s1', { ready: false }), known('s2'), known('s3'), known('a2')]
  expect(checkedNodes(['a2'], all, ['a1', 's1', 's3', 'a2']).map(({ name }) => name)).toEqual(['s3', 'a2'])
})

it('a node outside the run only receives', () => {
  const pairs = pairsOf(checkedNodes(['a'], [known('s'), known('a')], ['a']))
  expect(pairs.map((pair) => pair.map(({ name }) => name))).toEqual([['a', 's']])
})

it('a node outside the run is left out if a server of the run takes part', () => {
  const checked = checkedNodes(['s2', 'a'], [known('s1'), known('s2'), known('a')], ['s2', 'a'])
  expect(checked.map(({ name }) => name)).toEqual(['s2', 'a'])
})

it('a pod without an address on a node outside the run is no failure', () => {
  const checked = checkedNodes(['a'], [known('s'), known('a')], ['a'])
  expect(resultOf(checked, withPods(pod('s'), pod('a', '10.42.1.2')), () => [], [])).toEqual({
    problem: null,
    lines: ['Not checked on s: the test pod got no address.'],
  })
})

it('each of at most 50 nodes sends and receives', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 400 }), (count) => {
      const hosts = Array.from({ length: count }, (_, at) => `a${at}`)
      const checked = checkedNodes(
        hosts,
        hosts.map((host) => known(host)),
        hosts,
      )
      const pairs = pairsOf(checked)
      expect(checked.length).toBeGreaterThanOrEqual(Math.min(count, 25))
      expect(checked.length).toBeLessThanOrEqual(50)
      for (const side of [0, 1]) expect(new Set(pairs.map((pair) => pair[side])).size).toBe(checked.length)
      expect(pairs.filter(([from, to]) => from === to)).toEqual([])
    }),
  )
})

it('passes if both pods answer', () => {
  expect(result('reached')).toEqual({ problem: null, lines: ['Pods on 2 nodes respond to other nodes.'] })
})

it.each([
  [
    'silent',
    ['8472/udp'],
    /^s \(s.address\) cannot reach the pods on a \(a.address\)\. Allow 8472\/udp between/,
  ],
  ['silent', [], /must carry packets with the addresses of pods/],
  ['silent', [], /8472\/udp for Cilium, in firewall_between_nodes.*policy/],
  ['rejected', ['8472/udp'], /A firewall rejects the packets/],
])('explains a %s connection with the ports %j', (outcome, ports, message) => {
  expect(result(outcome, started, ports).problem).toMatch(message)
})

it("fails with the kubelet's warning if a pod gets no address", () => {
  const pods = withPods(started.pods[0]!, pod('a', '', 'Pending', 'Failed to create pod sandbox: no image'))
  expect(result('reached', pods).problem).toMatch(
    /^pods on a get no address: Failed to create pod sandbox: no image/,
  )
})

it.each([
  [
    { pods: [], refusal: 'denied by a policy' },
    'reached',
    /Not checked: the cluster refuses the test pods: denied by a policy/,
  ],
  [withPods(started.pods[0]!, pod('a', '', 'Failed')), 'reached', /Not checked on a/],
  [started, 'untested', /Not checked from s: this needs bash or wget/],
])('says what it cannot check: %j, %s', (pods, outcome, message) => {
  const { problem, lines: shown } = result(outcome, pods)
  expect([problem, shown.join()]).toEqual([null, expect.stringMatching(message)])
})

it('names the nodes that are due, but not Ready', () => {
  const all = [known('s'), known('a1'), known('a2', { ready: false }), known('a3', { ready: false })]
  expect(unreadyNotes(['a1', 'a2'], all)).toEqual(['Not checked on a2: not Ready.'])
  expect(unreadyNotes(['a1'], all)).toEqual([])
})
