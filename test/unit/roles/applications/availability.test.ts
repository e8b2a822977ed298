import { expect, it } from 'vitest'
import { expectationsOf, shortfallsOf } from '../../../../roles/lib/applications/availability.js'
import { workloadsOf } from '../../../../roles/lib/applications/workloads.js'
import { podOf, webOf } from './pods.js'

/** Returns what is missing after the turn of the node `a`. */
const missing = (before: string[], after: string[], { replicas = before.length, hasRebooted = false } = {}) =>
  shortfallsOf(
    expectationsOf(webOf('Deployment', before.length, before), ['a'], false),
    webOf('Deployment', replicas, after),
    {
      hasRebooted,
      isEarly: true,
    },
  )

it('names the pods that are not back, with their reasons', () => {
  expect(missing(['1@a', '2@b'], ['2@b', '3@b crashing'])).toEqual([
    {
      name: 'Deployment shop/web',
      lacksNode: false,
      text: 'Deployment shop/web has 1 of 2 ready pods (pod 3 on b: CrashLoopBackOff)',
    },
  ])
  expect(missing(['1@a'], ['2@ unplaced'])).toMatchObject([
    { lacksNode: true, text: expect.stringMatching(/pod 2: no node fits \(0\/2 nodes are available\)\)$/) },
  ])
})

it('does not wait for what was broken, is elsewhere, or has shrunk', () => {
  expect(missing(['1@a', '2@a crashing'], ['3@b', '4@b crashing'])).toEqual([])
  expect(missing(['1@a crashing'], ['2@b crashing'])).toEqual([])
  expect(missing(['1@b'], ['1@b crashing'])).toEqual([])
  expect(missing(['1@a', '2@a'], ['3@b'], { replicas: 1 })).toEqual([])
})

it('does not trust a pod that is ready with its container of before the reboot', () => {
  expect(missing(['1@a'], ['1@a'], { hasRebooted: true })).toHaveLength(1)
  expect(missing(['1@a'], ["1'@a"], { hasRebooted: true })).toEqual([])
  expect(missing(['1@a'], ['1@a'])).toEqual([])
})

it('waits for a DaemonSet unless its node leaves, and never for a Job', () => {
  const daemons = webOf('DaemonSet', 1, ['1@a'])
  expect([false, true].map((leaves) => expectationsOf(daemons, ['a'], leaves).length)).toEqual([1, 0])
  const job = { ...podOf('1@a', 'Job'), spec: { nodeName: 'a', restartPolicy: 'Never' } }
  expect(workloadsOf({ pods: [job], replicasets: [], statefulsets: [] }).size).toBe(0)
})
