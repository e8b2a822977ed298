import { ModuleFailure, type ProbeHost } from 'tsplay'
import { joinWords, outputText, shellScript } from 'tsplay/kit'
import { chartOptions } from '../../kubernetes/helm-args.js'
import { findHelm } from '../../kubernetes/helm-client.js'
import type { ChartArgs } from '../input/request.js'
import { registryConfig } from '../secrets/chart-secrets.js'

// Reads the password of a repository, or the configuration of a registry. Helm has it only in a private directory.
const script = shellScript(
  'pull-private-chart',
  'probe',
  ['binary', 'chart', 'repo', 'username', 'words'],
  `${findHelm}private=$(mktemp -d) || exit 1
trap 'rm -rf -- "$private"' EXIT
trap 'exit 143' HUP INT TERM
export HELM_REPOSITORY_CONFIG="$private/repositories.yaml" HELM_REGISTRY_CONFIG="$private/registry.json"
export HELM_REPOSITORY_CACHE="$private/cache" HELM_CONTENT_CACHE="$private/content"
if [ -n "$repo" ]; then
  helm repo add private "$repo" "--username=$username" --password-stdin >&2 || exit 1
  chart=private/$chart
else cat >"$HELM_REGISTRY_CONFIG" || exit 1
fi
eval "set -- $words"
mkdir "$private/chart" && helm pull "$chart" "$@" --destination "$private/chart" >&2 || exit 1
cat -- "$private"/chart/*`,
)

/** Downloads a chart that has a login, and returns it like one of the user's machine. @throws ModuleFailure with Helm's `stderr` */
export async function withPrivateChart(host: ProbeHost, { login, ...args }: ChartArgs): Promise<ChartArgs> {
  if (!login) return args
  const { chart_ref: chart = '', chart_repo_url: repo = '', binary_path: binary } = args
  const local = { ...args, chart_repo_url: undefined }
  const { code, stdout, stderr, truncated } = await host.run(
    script(
      { binary, chart, repo, username: login.username, words: joinWords(chartOptions(local)) },
      { stdin: repo ? login.password : registryConfig(chart, login), timeoutMs: 600_000 },
    ),
  )
  if (truncated) throw new ModuleFailure('a chart with a login can have at most 10 MiB')
  if (code !== 0) throw new ModuleFailure(outputText(stderr), { stderr: outputText(stderr) })
  return { ...local, content: stdout.toString('base64') }
}
