/**
 * Helm upgrades a chart whenever its HelmChart changes, and takes the newest version unless an exact one is set. So that a change
 * by tsplay alone installs no other version, tsplay "holds" the chart: it writes an exact version until the user edits the chart.
 */
import { isDeepStrictEqual } from 'node:util'
import { covers, lastApplied } from '../../kubernetes/compare.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isExactVersion } from '../chart/versions.js'
import { chartSpec, isHelmChart } from '../kinds.js'
import { hasSecretValues, withInlineValues } from '../secrets/chart-secrets.js'
import { inlineValues } from '../secrets/recognized.js'
import type { Situation } from './situation.js'

/** This annotation marks a held chart. Its value is the version that the user requested: a range, or '' for the newest. */
const heldAnnotation = 'tsplay.dev/requested-version'

/** Whether Helm chooses the version of the chart from a repository or a registry. */
function hasFloatingVersion(chart: KubeObject): boolean {
  const { version, repo, chart: name = '', chartContent } = chartSpec(chart)
  const isUntaggedOciChart = /^oci:\/\/.*\/[^:@/]+$/.test(name)
  return (
    isHelmChart(chart) && !chartContent && !isExactVersion(version) && (Boolean(repo) || isUntaggedOciChart)
  )
}

/** Returns the HelmChart held at `version`. A chart that already has a fixed version is returned unchanged. */
export function heldAt(chart: KubeObject, version: string | undefined): KubeObject {
  if (version === undefined || !hasFloatingVersion(chart)) return chart
  const annotations = { ...chart.metadata.annotations, [heldAnnotation]: chartSpec(chart).version ?? '' }
  return { ...chart, metadata: { ...chart.metadata, annotations }, spec: { ...chartSpec(chart), version } }
}

/** Holds a requested HelmChart if it is held already, or if its values move into a Secret, or if its failure policy changes. */
export function withHeldVersion(chart: KubeObject, situation: Situation): KubeObject {
  const live = situation.cluster.get(chart)
  if (!live) return chart
  const liveVersion = chartSpec(live).version
  const installedVersion = situation.cluster.releaseOf(chart)?.chart.version
  if (isHeldAndUnedited(chart, live)) return heldAt(chart, liveVersion)
  if (movesValuesToSecret(chart, live, situation) && requestsSameChart(chart, live))
    return heldAt(chart, installedVersion ?? liveVersion)
  return changesPolicyOfSameChart(chart, live) ? heldAt(chart, installedVersion) : chart
}

/** Whether an earlier run has held the chart, and the user has not edited it since. */
function isHeldAndUnedited(chart: KubeObject, live: KubeObject): boolean {
  if (live.metadata.annotations?.[heldAnnotation] !== (chartSpec(chart).version ?? '')) return false
  const held = heldAt(chart, chartSpec(live).version)
  const applied = lastApplied(live)
  // A large object lacks kubectl's last-applied annotation, so its live fields are compared instead.
  return applied ? isDeepStrictEqual(applied.spec, held.spec) : covers(held, live)
}

/** Whether the inline values of the live chart move into a Secret, and otherwise stay the same. */
function movesValuesToSecret(chart: KubeObject, live: KubeObject, { request, cluster }: Situation): boolean {
  if (!hasSecretValues(chart) || hasSecretValues(live)) return false
  const inline = withInlineValues(chart, cluster.indexOf(request.chartSecrets))
  return isDeepStrictEqual(inlineValues(inline), inlineValues(live))
}

/** Whether the user requests the same chart, repository and version as before. The live chart may be held. */
function requestsSameChart(chart: KubeObject, live: KubeObject): boolean {
  const [wanted, before] = [chartSpec(chart), chartSpec(live)]
  const requestedBefore = live.metadata.annotations?.[heldAnnotation] ?? before.version ?? ''
  return (
    before.chart === wanted.chart && before.repo === wanted.repo && requestedBefore === (wanted.version ?? '')
  )
}

function changesPolicyOfSameChart(chart: KubeObject, live: KubeObject): boolean {
  const [wanted, before] = [chartSpec(chart), chartSpec(live)]
  const isSameChart = (['chart', 'repo', 'version'] as const).every((key) => before[key] === wanted[key])
  return isSameChart && before.failurePolicy !== wanted.failurePolicy
}
