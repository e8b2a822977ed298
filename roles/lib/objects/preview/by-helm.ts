import { gunzipSync } from 'node:zlib'
import { ModuleFailure, type ProbeHost } from 'tsplay'
import {
  type Completed,
  joinExpandedWords,
  joinWords,
  jsonForYaml,
  outputText,
  shellScript,
} from 'tsplay/kit'
import { chartOptions, valueOptions } from '../../kubernetes/helm-args.js'
import { connectHelm, releaseValues, releaseVars } from '../../kubernetes/helm-client.js'
import { inNamespace, type KubeObject } from '../../kubernetes/manifest.js'
import { parseHeads, parseManifest } from '../input/manifest.js'
import type { ChartArgs } from '../input/request.js'
import type { Fetched, Obstacle } from './preview.js'
import { withPrivateChart } from './with-login.js'

const [unresolved, unrendered] = [3, 4]

// Reads two lines: the values, and the archive of a local chart. Prints two: the archive, and the result of the dry run.
const script = shellScript(
  'preview-helm-chart',
  'probe',
  [...releaseVars, 'chart', 'source', 'words', 'mode'],
  `${connectHelm}make_private
cat >"$private/input" && mkdir "$private/chart" || exit 1
sed 1d "$private/input" | base64 -d >"$private/local.tgz" || exit 1
eval "chart=$chart; set -- $source"
# A probe must not fill the caches of the host. Only a named repository needs them.
export HELM_CONTENT_CACHE="$private/content" KUBECACHEDIR="$private/kube"
case "$chart $source" in *://*) export HELM_CACHE_HOME="$private/cache" ;; esac
if [ -s "$private/local.tgz" ]; then chart=$private/local.tgz
elif [ ! -e "$chart" ] || [ "\${1-}" = --repo ]; then
  case $chart in [./]*) printf '%s\\n' "Error: the path $chart does not exist" >&2; exit ${unresolved} ;; esac
  helm pull "$chart" "$@" --destination "$private/chart" >&2 || exit ${unresolved}
  for chart in "$private"/chart/*; do :; done
fi
if [ -d "$chart" ]; then tar -czhf - --exclude .git -C "$chart" .; else cat -- "$chart"; fi | base64 | tr -d '\\n'
echo
eval "set -- $words"
if [ "$mode" = template ]; then set -- template "$name" "$chart" --include-crds --values -
else set -- upgrade --install "$name" "$chart" --dry-run=server "$@"
fi
sed 1q "$private/input" | helm "$@" >"$private/result" || exit ${unrendered}
gzip -1 <"$private/result" | base64 | tr -d '\\n'`,
)

export const helmError = (stderr: string): string | undefined => /^Error: (.*)/ms.exec(stderr.trim())?.[1]

const isMissing = (error: string): boolean =>
  /not found in \S+ (repository|index)|improper constraint|could not locate a version|: not found$|should be in form of|the path \.\S* does not exist/.test(
    error,
  )

function kindOf(code: number, error: string): Obstacle['kind'] {
  if (code === unresolved) return isMissing(error) ? 'invalid' : 'unreachable'
  return /parse error at|specifications of the schema|missing in charts\/|Chart\.yaml|chart\.metadata/.test(
    error,
  )
    ? 'invalid'
    : 'rejected'
}

function render(host: ProbeHost, args: ChartArgs, timeout: number, mode: 'dry-run' | 'template') {
  const files = args.values_files.flatMap((file) => ['--values', file])
  return host.run(
    script(
      {
        ...releaseValues(args),
        mode,
        chart: joinExpandedWords([args.chart_ref!]),
        source: joinWords(chartOptions(args)),
        words: `${joinExpandedWords(files)} ${joinWords(valueOptions(args))}`,
      },
      {
        stdin: `${jsonForYaml(args.release_values)}\n${args.content ?? ''}\n`,
        timeoutMs: (timeout + 600) * 1000,
      },
    ),
  )
}

export interface Rendered {
  /** The objects, hooks and CRDs that Helm would send. Empty if the chart does not render. */
  readonly objects: readonly KubeObject[]
  /** The error of Helm's dry run, which also misses the kinds of the chart's own CRDs. */
  readonly error: string | undefined
}

function objectsOf(args: ChartArgs, { code, stdout, truncated }: Completed): KubeObject[] | undefined {
  if (code !== 0 || truncated) return undefined
  const printed = String(gunzipSync(Buffer.from(outputText(stdout).split('\n')[1]!, 'base64')))
  const manifest = printed.replace(/^.*?\nHOOKS:\n/s, '').replace(/^MANIFEST:$|^NOTES:$.*/gms, '')
  return manifest.split(/^---$/m).flatMap((document) => {
    try {
      return parseManifest(args.name, document).map((object) => inNamespace(object, args.release_namespace))
    } catch {
      // A hook may have only a generated name.
      return []
    }
  })
}

/** Renders a chart in a dry run, or without the cluster if that fails. */
export async function renderChart(host: ProbeHost, args: ChartArgs, timeout: number): Promise<Rendered> {
  const dryRun = await render(host, args, timeout, 'dry-run')
  return {
    objects: objectsOf(args, dryRun) ?? objectsOf(args, await render(host, args, timeout, 'template')) ?? [],
    error: dryRun.code === 0 ? undefined : helmError(String(dryRun.stderr)),
  }
}

/** Resolves and renders a chart in a dry run of the server's Helm. Returns undefined if there is none. @throws Error */
export async function previewByHelm(
  host: ProbeHost,
  given: ChartArgs,
  timeout: number,
): Promise<Fetched | undefined> {
  let args: ChartArgs
  try {
    args = await withPrivateChart(host, given)
  } catch (error) {
    if (!(error instanceof ModuleFailure)) throw error
    const cause = helmError(error.message) ?? error.message
    return { obstacle: { kind: kindOf(unresolved, cause), cause } }
  }
  const { code, stdout, stderr, truncated } = await render(host, args, timeout, 'dry-run')
  if (![0, unresolved, unrendered].includes(code)) return undefined
  if (truncated) return { unchecked: 'it is too large' }
  const [archive, result] = outputText(stdout)
    .split('\n')
    .map((line) => (line ? Buffer.from(line, 'base64') : undefined))
  if (code === 0) {
    const [, manifest = ''] = /^MANIFEST:\n(.*?)(?:^NOTES:$|(?!.))/ms.exec(String(gunzipSync(result!))) ?? []
    return {
      archive,
      objects: parseHeads(args.name, manifest).map((object) => inNamespace(object, args.release_namespace)),
    }
  }
  const cause = (helmError(String(stderr)) ?? outputText(stderr)).replace(
    /^UPGRADE FAILED: |\s*Use --debug.*/g,
    '',
  )
  if (/for "--dry-run" flag/.test(cause))
    return { archive, unchecked: "the server's Helm is older than 3.13" }
  if (/cluster unreachable|another operation|has no deployed releases/.test(cause))
    return { archive, unchecked: 'Helm cannot use its release now' }
  return { archive, obstacle: { kind: kindOf(code, cause), cause } }
}
