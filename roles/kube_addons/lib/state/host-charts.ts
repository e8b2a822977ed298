import type { Change, ProbeHost } from 'tsplay'
import { joinExpandedWords, outputText, shellScript } from 'tsplay/kit'
import type { HelmArgs } from 'tsplay/roles/kube_modules/lib/helm-args.js'
import { helm } from 'tsplay/roles/kube_modules/library/helm.js'
import { type Request, releaseOfArgs } from '../input/request.js'
import type { Cluster } from './cluster.js'

/** A chart that the Helm of the host installs. */
export interface HostChart {
  readonly args: HelmArgs
  /** The change of its version or values, whether or not the last upgrade has failed. */
  readonly change: Change | undefined
  /** The values of an installed release. */
  readonly values?: { readonly before: unknown; readonly after: unknown } | undefined
  /** The digest of its files, if it is a path on the host. */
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

export function readHostCharts(host: ProbeHost, request: Request, cluster: Cluster): Promise<HostChart[]> {
  return Promise.all(
    request.charts.map(async (args) => {
      const isComparable = request.has_helm && cluster.get(releaseOfArgs(args))
      const { release, ...state } = isComparable ? await helm.probe(host, args) : { release: undefined }
      const { stdout } = await host.query(digestScript({ words: joinExpandedWords([args.chart_ref!]) }))
      return {
        args,
        change: helm.diff(args, { ...state, release: release && { ...release, status: 'deployed' } }),
        values:
          release && 'wanted' in state ? { before: release.values, after: state.wanted?.values } : undefined,
        digest: outputText(stdout).slice(0, 16) || undefined,
      }
    }),
  )
}
