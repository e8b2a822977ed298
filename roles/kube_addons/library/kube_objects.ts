import { type Change, defineModule, ModuleFailure, type ProbeHost } from 'tsplay'
import { kubectlLine } from 'tsplay/roles/kube_modules/lib/args.js'
import type { Client } from 'tsplay/roles/kube_modules/lib/client.js'
import { labelOf } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { changeOf } from 'tsplay/roles/kube_modules/lib/object-plan.js'
import { objectProblems } from 'tsplay/roles/kube_plan/lib/rules/approval.js'
import type { Extras, PlannedObject } from 'tsplay/roles/kube_plan/lib/summary.js'
import { objectLine } from 'tsplay/roles/kube_plan/lib/text.js'
import {
  inputDigest,
  type Request,
  type RequestArgs,
  releaseOfArgs,
  requestArgs,
  requestOf,
} from '../lib/input/request.js'
import { chartSpec, isBase } from '../lib/kinds.js'
import { type Forecast, type Plan, planOf } from '../lib/plan/plan.js'
import { plannedObjects } from '../lib/plan/text.js'
import { execute } from '../lib/run/execute.js'
import { readForecast } from '../lib/run/forecast.js'
import { isEmptyRecord, readRecord, recordObject } from '../lib/state/record.js'

interface Planned {
  readonly forecast: Forecast
  readonly plan: Plan
}

interface State {
  readonly objects: readonly PlannedObject[]
  readonly inputs: string | null
  /** Missing if the API does not answer. */
  readonly planned?: Planned
}

const clientOf = (host: ProbeHost, { kubectl, timeout }: RequestArgs): Client => ({
  host,
  kubectl: kubectlLine(kubectl),
  timeout,
})

/** Without the API, the scope of most kinds is unknown. */
const requestedObjects = ({ objects, charts }: Request): PlannedObject[] =>
  [...objects, ...charts.map((chart) => ({ ...releaseOfArgs(chart), kind: 'chart' }))].map((object) => ({
    action: 'apply',
    name: isBase(object) ? `${object.kind} ${object.metadata.name}` : labelOf(object),
  }))

function approvalProblems(
  { approved }: RequestArgs,
  inputs: string | null,
  { plan, forecast }: Planned,
): string[] {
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

export const kubeObjects = defineModule({
  name: 'kube_objects',
  doc: {
    summary: 'Make the objects and charts of the cluster match the inventory',
    description:
      'Runs on a server. Returns the plan as `objects`, `notes` and `inputs`. The caller must delete the manifests in `files` on ' +
      'the servers, and then pass `record` to `k8s_manifest`. A failure after the first write sets `error`.',
    examples: [
      "- kube_objects: { record: '', namespaces: { shop: { pod_security: restricted } } }\n  register: planned",
    ],
  },
  args: requestArgs,
  async probe(host, args: RequestArgs): Promise<State> {
    const request = requestOf(args)
    const inputs = inputDigest(request)
    if (args.record === null) return { inputs, objects: requestedObjects(request) }
    const forecast = await readForecast(clientOf(host, args), request, readRecord(args.record))
    const plan = planOf(forecast)
    return { inputs, objects: plannedObjects(plan, forecast.cluster), planned: { forecast, plan } }
  },
  diff(args, { objects, inputs, planned }): Change<Planned> | undefined {
    if (!planned) return undefined
    const { plan, forecast } = planned
    const problems = [...plan.refusals, ...approvalProblems(args, inputs, planned)]
    if (problems.length > 0) throw new ModuleFailure(`${problems.join('\n')}\nNo object was changed`)
    if (objects.length === 0 && !plan.changesRecord)
      return plan.charts.length > 0
        ? { summary: ['wait for the packaged charts'], waits: 'time', data: planned }
        : undefined
    const { differences = [], provides = [] } = changeOf(forecast.writes) ?? {}
    return {
      summary: objects.length > 0 ? objects.map(objectLine) : ['update the record'],
      differences: [...differences, ...plan.charts.flatMap(({ host }) => host?.change?.differences ?? [])],
      // The keys of the plan leave out the values of Secrets.
      content: [forecast.objects, args.charts, forecast.writes.map(({ live }) => live?.data)],
      provides: plan.charts.some(({ host }) => host) ? ['*'] : provides,
      data: planned,
    }
  },
  async apply(host, args, { data: { plan, forecast } }) {
    const { request, cluster, writes } = forecast
    const mayAddNetwork = writes.some(
      ({ object }) => object.kind === 'DaemonSet' || chartSpec(object).bootstrap,
    )
    const execution = { host, client: clientOf(host, args), request, cluster, mayAddNetwork, warnings: [] }
    const { record, files } = await execute(execution, plan, forecast.record).catch((error: unknown) => {
      throw error instanceof ModuleFailure
        ? new ModuleFailure(error.message, { error: error.message, changed: true })
        : error
    })
    const rest = { ...record, files: record.files.filter((name) => !files.includes(name)) }
    return {
      notes: [...new Set([...plan.lasting, ...execution.warnings])],
      files,
      ...(files.length > 0 && {
        record: { definition: recordObject(rest), state: isEmptyRecord(rest) ? 'absent' : 'present' },
      }),
    }
  },
  resultIsPlan: true,
  result: (_args, { objects, inputs, planned }) => ({
    objects,
    inputs,
    notes: planned ? [...planned.plan.warnings, ...planned.plan.lasting] : [],
    files: [],
  }),
})
