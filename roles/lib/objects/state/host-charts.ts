import { posix } from 'node:path'
import { type Change, ModuleFailure, type ProbeHost } from 'tsplay'
import { joinExpandedWords, outputText, shellScript } from 'tsplay/kit'
import { helm } from '../../kubernetes/helm.js'
import { archiveDigest, unpackChart } from '../chart/archive.js'
import { metadataOf } from '../chart/contents.js'
import { isExactVersion, isSameVersion } from '../chart/versions.js'
import { type ChartArgs, type Request, releaseOfArgs } from '../input/request.js'
import { withPrivateChart } from '../preview/with-login.js'
import type { Cluster } from './cluster.js'
import type { Release } from './releases.js'

/** A chart that the Helm of the host installs. */
export interface HostChart {
  readonly args: ChartArgs
  /** The change of its version or values, whether or not the last upgrade has failed. */
  readonly change: Change | undefined
  /** The values of an installed release. */
  readonly values?: { readonly before: unknown; readonly after: unknown } | undefined
  /** The digest of its files, if it is a path. */
  readonly digest: string | undefined
}

const digestScript = shellScript(
  'digest-helm-chart',
  'probe',
  ['words'],
  `eval "set -- $words"
if [ -f "$1" ]; then sha256sum <"$1"
elif [ -f "$1/Chart.yaml" ]; then
  cd -- "$1" || exit 1
  find -L . -name .git -prune -o -type f -exec sha256sum {} + | LC_ALL=C sort | sha256sum
fi`,
)

/** Whether the arguments name exactly this chart: by `version`, by a tag, or by the name of an archive. */
function isPinnedTo(
  { chart_ref = '', chart_version }: ChartArgs,
  { name, version }: Release['chart'],
): boolean {
  const file = posix.basename(chart_ref.replace(/\?.*/, ''))
  const [base, wanted = chart_version] = file.split(':')
  return (
    file === `${name}-${version}.tgz` ||
    (base === name && isExactVersion(wanted) && isSameVersion(wanted!, version))
  )
}

type State = Awaited<ReturnType<typeof helm.probe>>

/** Compares a release with its arguments. It asks the repository only if they do not tell the chart. */
async function compare(host: ProbeHost, args: ChartArgs, stored: Release, hasHelm: boolean): Promise<State> {
  const { chart } = stored.attempts.at(-1)!
  const release = {
    status: stored.status,
    chart: `${chart.name}-${chart.version}`,
    app_version: '',
    revision: '',
    values: stored.values,
  }
  const wanted = {
    chart: release.chart,
    app_version: '',
    values: JSON.parse(JSON.stringify(args.release_values)),
  }
  const hasPlainValues = args.reset_values && args.values_files.length + args.set_values.length === 0
  if (args.content || (hasPlainValues && isPinnedTo(args, chart))) return { release, wanted }
  const unresolved = { release, wanted: { ...wanted, chart: chart.name } }
  if (!hasHelm) return unresolved
  const probePrivate = async (): Promise<State> => {
    const { content } = await withPrivateChart(host, args)
    const { name, version } = metadataOf(unpackChart(Buffer.from(content!, 'base64')))
    return { release, wanted: { ...wanted, chart: `${name}-${version}` } }
  }
  return (args.login ? probePrivate() : helm.probe(host, args)).catch((error: unknown) => {
    // The chart then counts as changed, and its preview has the error.
    if (error instanceof ModuleFailure) return unresolved
    throw error
  })
}

export function readHostCharts(host: ProbeHost, request: Request, cluster: Cluster): Promise<HostChart[]> {
  return Promise.all(
    request.charts.map(async (given) => {
      const { stdout } = await host.query(digestScript({ words: joinExpandedWords([given.chart_ref!]) }))
      const ofServer = outputText(stdout).slice(0, 16)
      const args = ofServer ? { ...given, content: undefined } : given
      const stored = cluster.releaseOf(releaseOfArgs(args))
      const state: State = stored
        ? await compare(host, args, stored, request.has_helm)
        : { release: undefined }
      const { release, wanted } = state
      return {
        args,
        change: helm.diff(args, { ...state, release: release && { ...release, status: 'deployed' } }),
        values: release && wanted && { before: release.values, after: wanted.values },
        digest: ofServer || (args.content && archiveDigest(args.content)),
      }
    }),
  )
}
