import { defineModule, z } from 'tsplay'
import { bool, int, seconds, text, textList } from 'tsplay/kit'
import { type Shortfall, shortfallsOf } from 'tsplay/roles/lib/applications/availability.js'
import {
  firstLines,
  interruption,
  waitReporter,
  workloadFailure,
} from 'tsplay/roles/lib/applications/failure.js'
import { readSnapshot } from 'tsplay/roles/lib/applications/read.js'
import { operatorMs } from 'tsplay/roles/lib/applications/vacate.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

export const kubeAwaitWorkloads = defineModule({
  name: 'kube_await_workloads',
  doc: {
    summary: 'Wait until workloads have their former ready pods, or as many as they now want',
    description:
      'Runs on a server. Fails with the pods and their reasons. Returns `unplaced`: the workloads that only lack a node after a removal.',
    examples: [
      '- kube_await_workloads: { expected: "<%= vacated.expected %>", cause: the workloads of agent-1 are not back, kubectl: <%= kube_kubectl %> }',
    ],
  },
  args: z.strictObject({
    expected: z
      .array(z.strictObject({ name: text, ready: int, containers: textList.default([]) }))
      .describe('The workloads with their former ready pods, from `kube_vacate`.'),
    cause: text.describe('The start of the message of a failure.'),
    rebooted: bool.default(false).describe('Whether the containers of the node have ended since then.'),
    removal: bool
      .default(false)
      .describe('Whether nodes leave, so that a pod that no node fits is no failure.'),
    wait: seconds.default(300).describe('How long to wait, in seconds.'),
    ...apiArgs,
  }),
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ expected }) =>
    expected.length === 0 ? undefined : { summary: ['wait for the workloads'], waits: true, data: undefined },
  async apply(host, args) {
    const [start, report] = [Date.now(), waitReporter(host)]
    const read = async (): Promise<Shortfall[]> =>
      shortfallsOf(args.expected, (await readSnapshot(clientFor(host, args))).workloads, {
        hasRebooted: args.rebooted,
        isEarly: Date.now() - start < operatorMs,
      })
    const faultsOf = (found: readonly Shortfall[]) =>
      found.filter(({ lacksNode }) => !(lacksNode && args.removal))
    const isOver = (found: readonly Shortfall[]): boolean => {
      report(faultsOf(found).map(({ name }) => name))
      return faultsOf(found).length === 0 || host.isInterrupted?.() === true
    }
    const found = await poll(host, { wait_timeout: args.wait, wait_sleep: 2 }, read, isOver)
    const textsOf = (some: readonly Shortfall[]) => some.map(({ text }) => text)
    if (faultsOf(found).length === 0) return { unplaced: firstLines(textsOf(found)) }
    if (host.isInterrupted?.()) throw interruption()
    throw workloadFailure(
      args.wait > 0 ? `${args.cause} after ${args.wait} s` : args.cause,
      textsOf(faultsOf(found)),
    )
  },
  result: () => ({ unplaced: [] as string[] }),
})
