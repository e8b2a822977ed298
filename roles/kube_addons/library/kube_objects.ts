import { type Change, defineModule, ModuleFailure, type ProbeHost } from 'tsplay'
import { asProblem, problemText, type Reason } from 'tsplay/kit'
import { kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { changeOf } from 'tsplay/roles/lib/kubernetes/object-plan.js'
import { archiveDigest } from 'tsplay/roles/lib/objects/chart/archive.js'
import {
  inputDigest,
  type RequestArgs,
  requestArgs,
  requestOf,
} from 'tsplay/roles/lib/objects/input/request.js'
import { chartSpec } from 'tsplay/roles/lib/objects/kinds.js'
import { uncheckedWarnings } from 'tsplay/roles/lib/objects/plan/chart-checks.js'
import { withoutArchive } from 'tsplay/roles/lib/objects/plan/keys.js'
import { unenforcedProblems } from 'tsplay/roles/lib/objects/plan/network-policies.js'
import { type Forecast, type Plan, planOf } from 'tsplay/roles/lib/objects/plan/plan.js'
import { plannedObjects, requestedObjects } from 'tsplay/roles/lib/objects/plan/text.js'
import { execute } from 'tsplay/roles/lib/objects/run/execute.js'
import { readForecast } from 'tsplay/roles/lib/objects/run/forecast.js'
import { readHandOver } from 'tsplay/roles/lib/objects/run/hand-over.js'
import { readFirstPreviews } from 'tsplay/roles/lib/objects/run/previews.js'
import { decryptRequest } from 'tsplay/roles/lib/objects/secrets/decrypt.js'
import { hidingOf } from 'tsplay/roles/lib/objects/secrets/hiding.js'
import { exposureProblems } from 'tsplay/roles/lib/objects/secrets/recognized.js'
import { Cluster } from 'tsplay/roles/lib/objects/state/cluster.js'
import { isEmptyRecord, readRecord, recordObject } from 'tsplay/roles/lib/objects/state/record.js'
import { objectProblems } from 'tsplay/roles/lib/plan/rules/approval.js'
import type { Extras, PlannedObject } from 'tsplay/roles/lib/plan/summary.js'
import { objectLine } from 'tsplay/roles/lib/plan/text.js'

interface Planned {
  readonly forecast: Forecast
  readonly plan: Plan
}

interface State {
  readonly objects: readonly PlannedObject[]
  readonly inputs: string | null
  readonly warnings: readonly Reason[]
  /** Missing if the API does not answer. */
  readonly planned?: Planned
}

const unreadWarning = 'the API does not answer, so it is unknown which objects and charts exist or differ'

const clientOf = (host: ProbeHost, { kubectl, timeout }: RequestArgs): Client => ({
  host,
  kubectl: kubectlLine(kubectl),
  timeout,
})

function refuse(problems: readonly Reason[]): void {
  if (problems.length > 0)
    throw new ModuleFailure(problems).coded('objects-refused').concluding('No object was changed')
}

/** Returns each warning once. */
const shownWarnings = (warnings: readonly Reason[]): Reason[] => [
  ...new Map(warnings.map((warning) => [problemText(warning), warning])).values(),
]

function approvalProblems(
  { approved }: RequestArgs,
  inputs: string | null,
  { plan, forecast }: Planned,
): Reason[] {
  const deleted = [...plan.replaced, ...plan.deleted].flatMap(({ live, isExplicit }) =>
    isExplicit ? [] : forecast.cluster.labelOf(live),
  )
  const names = [...deleted, ...plan.files.map((name) => `manifest ${name}`)]
  return approved
    ? objectProblems(
        approved.map(({ data }) => data as Extras | undefined),
        names,
        inputs,
      )
    : []
}

/** Returns the differences without archives and decrypted values, and the objects that the writes provide. */
function shownChanges({ plan, forecast }: Planned): Required<Pick<Change, 'differences' | 'provides'>> {
  const hideOf = hidingOf(forecast)
  // The difference of a Secret tells only whether its data changes.
  const shown = (object: KubeObject): KubeObject => ({
    ...(hideOf(object)?.(object) ?? withoutArchive(object)),
    ...(object.kind === 'Secret' && { data: object.data }),
  })
  const { differences = [], provides = [] } =
    changeOf([...forecast.writes, ...plan.crds.flatMap(({ writes }) => writes)], shown) ?? {}
  const ofCharts = plan.charts.flatMap(({ chart, host }) => {
    const hide = hideOf(chart)
    if (!hide || !host) return host?.change?.differences ?? []
    const textOf = (values: unknown): string => (values ? `${JSON.stringify(hide(values), null, 2)}\n` : '')
    return {
      subject: host.args.name,
      before: textOf(host.values?.before),
      after: textOf(host.args.release_values),
    }
  })
  return { differences: [...differences, ...ofCharts], provides }
}

export const kubeObjects = defineModule({
  name: 'kube_objects',
  doc: {
    summary: 'Make the objects and charts of the cluster match the inventory',
    description:
      'Runs on a server. Returns the plan as `objects`, `notes`, `risks` and `inputs`. The caller must delete the manifests in `files` on ' +
      'the servers, and then pass `record` to `k8s_manifest`. A failure after the first write sets `error` and `problems`. ' +
      'The caller must fail for `failures`, once it has changed the nodes.',
    examples: [
      "- kube_objects: { record: '', namespaces: { shop: { pod_security: restricted } } }\n  register: planned",
    ],
  },
  args: requestArgs,
  prepare: async (args: RequestArgs, { decryption }) => decryptRequest(args, decryption),
  async probe(host, args: RequestArgs): Promise<State> {
    const request = requestOf(args)
    const inputs = inputDigest(request)
    if (args.record === null) {
      if (request.creates_cluster)
        refuse([
          ...unenforcedProblems(request, new Cluster(), []),
          ...exposureProblems(request, new Cluster()),
        ])
      const steps = await readFirstPreviews(clientOf(host, args), request)
      const obstacles = steps.flatMap(({ chart, preview }) =>
        preview?.obstacle
          ? `chart ${chart.metadata.name} cannot be installed: ${preview.obstacle.cause}`
          : [],
      )
      const objects = requestedObjects(request, steps)
      const isUnread = !request.creates_cluster && objects.length > 0
      return {
        inputs,
        objects: isUnread ? objects.map((object) => ({ ...object, unread: true })) : objects,
        warnings: [...(isUnread ? [unreadWarning] : []), ...uncheckedWarnings(steps), ...obstacles],
      }
    }
    const client = clientOf(host, args)
    const record = readRecord(args.record)
    const forecast = await readForecast(client, await readHandOver(client, request, record), record)
    const plan = planOf(forecast)
    return {
      inputs,
      objects: plannedObjects(plan, forecast),
      warnings: [...plan.warnings, ...plan.lasting, ...plan.failures],
      planned: { forecast, plan },
    }
  },
  diff(args, { objects, inputs, planned }): Change<Planned> | undefined {
    if (!planned) return undefined
    const { plan, forecast } = planned
    refuse([...plan.refusals, ...approvalProblems(args, inputs, planned)])
    if (objects.length === 0 && !plan.changesRecord)
      return plan.charts.length > 0
        ? { summary: ['wait for the packaged charts'], waits: 'time', data: planned }
        : undefined
    const { differences, provides } = shownChanges(planned)
    return {
      summary: objects.length > 0 ? objects.map(objectLine) : ['update the record of applied objects'],
      differences,
      // The keys of the plan leave out the values of Secrets.
      content: [
        [...forecast.objects.map(withoutArchive), ...forecast.request.chartSecrets],
        args.charts.map((chart) => ({ ...chart, content: chart.content && archiveDigest(chart.content) })),
        forecast.writes.map(({ live }) => live?.data),
      ],
      provides: plan.charts.some(({ host }) => host) ? ['*'] : provides,
      data: planned,
    }
  },
  async apply(host, args, { data: { plan, forecast } }) {
    const { request, cluster, writes } = forecast
    const mayAddNetwork = writes.some(
      ({ object }) => object.kind === 'DaemonSet' || chartSpec(object).bootstrap,
    )
    const execution = {
      host,
      client: clientOf(host, args),
      request,
      cluster,
      mayAddNetwork,
      warnings: [],
      failures: [],
    }
    const { record, files } = await execute(execution, plan, forecast.record, requestOf(args)).catch(
      (error: unknown) => {
        throw error instanceof ModuleFailure
          ? new ModuleFailure(error.message, {
              error: error.message,
              problems: error.problems ?? [asProblem(error.message)],
              changed: true,
            })
          : error
      },
    )
    const rest = { ...record, files: record.files.filter((name) => !files.includes(name)) }
    return {
      notes: shownWarnings([...plan.lasting, ...execution.warnings]),
      failures: [...plan.failures, ...execution.failures],
      files,
      ...(files.length > 0 && {
        record: { definition: recordObject(rest), state: isEmptyRecord(rest) ? 'absent' : 'present' },
      }),
    }
  },
  resultIsPlan: true,
  result: (_args, { objects, inputs, warnings, planned }) => ({
    objects: objects,
    inputs,
    // Only a command has a section for losses.
    notes: shownWarnings([...warnings, ...(planned?.plan.risks ?? [])]),
    risks: planned?.plan.risks ?? [],
    problems: [],
    failures: planned?.plan.failures ?? [],
    files: [],
  }),
})
