import { isDeepStrictEqual } from 'node:util'
import { type Problem, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import type { Preview } from '../preview/preview.js'
import type { Write } from '../state/dry-run.js'
import { chartProblem } from './chart-problems.js'
import { someOf } from './names.js'
import type { Situation } from './situation.js'

/** The `crds/` of a chart, with a dry run of each. */
export interface ChartCrds {
  readonly chart: KubeObject
  readonly preview: Preview
  readonly writes: readonly Write[]
}

const differs = ({ live, predicted }: Write): boolean =>
  !live || !isDeepStrictEqual(live.spec, predicted?.spec)

function droppedVersions({ object, live }: Write): string[] {
  const { versions = [] } = Object(object.spec) as { versions?: { name: string }[] }
  const { storedVersions = [] } = Object(live?.status) as { storedVersions?: string[] }
  return storedVersions.filter((stored) => !versions.some(({ name }) => name === stored))
}

function writeProblems(chart: KubeObject, write: Write): Problem[] {
  const { name } = write.object.metadata
  const dropped = droppedVersions(write).join(', ')
  if (dropped)
    return [
      chartProblem(
        chart,
        `the chart ${chart.metadata.name} drops ${dropped} of the CRD ${name}, in which objects may be stored`,
        "Migrate them as the chart's upgrade notes say, or remove update_crds",
      ),
    ]
  return write.rejection
    ? [
        chartProblem(
          chart,
          `the API rejects the CRD ${name}: ${write.rejection}`,
          'Choose another version, or remove update_crds',
        ),
      ]
    : []
}

/** Helm installs `crds/` once, and never upgrades it. Updates the CRDs of the charts that ask for it, and names the others. */
export function planCrds({ request, cluster }: Situation, all: readonly ChartCrds[]) {
  const result = {
    updates: [] as ChartCrds[],
    lasting: [] as Problem[],
    failures: [] as Problem[],
    refusals: [] as Problem[],
  }
  const asks = cluster.indexOf(request.crdCharts)
  for (const { chart, preview, writes: tried } of all) {
    const label = cluster.labelOf(chart)
    const writes = tried.filter(differs)
    if (!asks(chart)) {
      const names = someOf(
        writes.map(({ object }) => object.metadata.name),
        1,
      )
      if (names)
        result.lasting.push(
          refusal(
            `${label} has other CRDs than the cluster, and Helm does not update them: ${names}`,
            'To update them, give the chart update_crds: true',
          ),
        )
    } else if (preview.crds) {
      result.updates.push({ chart, preview, writes })
      result.refusals.push(...writes.flatMap((write) => writeProblems(chart, write)))
    } else if (cluster.releaseOf(chart))
      // Without `has_helm`, the run installs Helm first.
      result[
        preview.obstacle || !request.has_helm ? 'lasting' : request.changes_nodes ? 'failures' : 'refusals'
      ].push(
        chartProblem(
          chart,
          `the CRDs of ${label} cannot be updated: ${preview.obstacle?.cause ?? preview.unchecked}`,
          'If that lasts, remove update_crds, and list the CRDs in cluster_manifests',
        ),
      )
  }
  return result
}
