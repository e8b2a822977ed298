import { defineModule, z } from 'tsplay'
import { bool, seconds, text, textList } from 'tsplay/kit'
import { expectationsOf } from 'tsplay/roles/lib/applications/availability.js'
import { awaitControlPlane } from 'tsplay/roles/lib/applications/control-plane.js'
import { pollOrStop, waitReporter, workloadFailure } from 'tsplay/roles/lib/applications/failure.js'
import { restoreSizes } from 'tsplay/roles/lib/applications/packaged.js'
import { readSnapshot } from 'tsplay/roles/lib/applications/read.js'
import { movesReplica, Vacating } from 'tsplay/roles/lib/applications/vacate.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { drainArgs } from 'tsplay/roles/lib/kubernetes/node-args.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

export const kubeVacate = defineModule({
  name: 'kube_vacate',
  doc: {
    summary: 'Move pods from cordoned nodes until a drain can take the rest without an outage',
    description:
      'Runs on a server. Returns `expected` for `kube_await_workloads`, and `evicted`. Fails if a replacement is not ready in time; ' +
      'the last ready pod then stays.',
    examples: [
      '- kube_vacate: { nodes: [{ name: agent-1, drain: {} }], kubectl: <%= kube_kubectl %> }\n  register: vacated',
    ],
  },
  args: z.strictObject({
    nodes: z
      .array(z.object({ name: nodeName, drain: drainArgs.nullable() }))
      .describe(
        'The nodes, with the options of their drains. Without a drain, only the packaged CoreDNS and Traefik move.',
      ),
    batch: textList.default([]).describe('The other nodes that go down at the same time.'),
    has_target: bool.default(true).describe('Whether another node can take pods. Otherwise none is moved.'),
    only_api: bool.default(false).describe('Whether the cluster has no other API server.'),
    removal: bool.default(false).describe('Whether the nodes leave the cluster.'),
    force: bool.default(false).describe('Go on if a replacement is not ready in time.'),
    distribution: text.default('k3s').describe('The distribution.'),
    wait: seconds.default(300).describe('How long to wait for a replacement, in seconds.'),
    ...apiArgs,
  }),
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ nodes }) => ({ summary: nodes.map(({ name }) => `move pods from node ${name}`), data: undefined }),
  async apply(host, args) {
    const client = clientFor(host, args)
    const names = args.nodes.map(({ name }) => name)
    const nodes = args.has_target ? args.nodes : []
    const read = () =>
      poll(host, { wait_timeout: args.timeout, wait_sleep: 1 }, () => readSnapshot(client), Boolean)
    const first = await read()
    const hasWaited =
      movesReplica(nodes, first) &&
      (await awaitControlPlane(host, client, { isOnlyApi: args.only_api, limit: args.wait }))
    const before = hasWaited ? await read() : first
    const expected = expectationsOf(before.workloads, names, args.removal)
    const vacating = new Vacating(client, nodes, [...names, ...args.batch], before)
    const report = waitReporter(host)
    try {
      await vacating.doublePackaged(args.distribution)
      // Each eviction starts the time limit again, because a StatefulSet may have several pods to move.
      for (let waiting = await vacating.step(before); waiting.size > 0;) {
        const { length: evictions } = vacating.evicted
        const isOver = (left: ReadonlyMap<string, string>): boolean => {
          report([...left.keys()])
          return left.size === 0 || vacating.evicted.length > evictions
        }
        waiting = await pollOrStop(host, args.wait, () => vacating.next(), isOver)
        if (isOver(waiting)) continue
        if (args.force) break
        throw workloadFailure(
          `no replacement was ready within ${args.wait} s, so the remaining pods stay on ${names.join(', ')}`,
          [...waiting].map(([name, pods]) => `${name} (${pods})`),
        )
      }
    } finally {
      // A removal has no other host that vacates at the same time, and no uncordon that undoes what a killed run has left.
      await (args.removal ? restoreSizes(client) : vacating.restoreSizes())
    }
    return { expected, evicted: vacating.evicted, changed: vacating.evicted.length > 0 }
  },
})
