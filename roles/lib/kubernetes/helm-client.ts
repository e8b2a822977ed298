import { type ApplyHost, ModuleFailure, type ProbeHost, type z } from 'tsplay'
import {
  expandPath,
  name,
  outputFields,
  outputText,
  type ResultFields,
  readJson,
  shellScript,
  word,
} from 'tsplay/kit'
import { accessFunctions, accessVars } from './access.js'
import { accessOf, connectionAliases, connectionArgs } from './connection.js'

export const helmBinary = name.default('helm').describe('Name or path of helm on the host.')

export const helmAliases = { ...connectionAliases, kube_context: 'context', kubeconfig_path: 'kubeconfig' }

/** The arguments that identify a release. */
export const releaseArgs = {
  name: word.describe('Name of the release.'),
  release_namespace: word.describe('Namespace of the release.'),
  ...connectionArgs,
  binary_path: helmBinary,
}

export const releaseAliases = { ...helmAliases, release_name: 'name', namespace: 'release_namespace' }

type ReleaseArgs = z.output<z.ZodObject<typeof releaseArgs>>

/** Defines the shell function `helm`, which runs `$binary`. Exits if the program is not installed. */
export const findHelm = `${expandPath}fs_expand "$binary"
binary=$(PATH=$PATH:/usr/local/bin; command -v "$fs_path") || { printf '%s\\n' "$fs_path is not installed on this host" >&2; exit 1; }
helm() { command "$binary" "$@"; }
`

export const helmVars = [...accessVars, 'binary', 'namespace'] as const
export const releaseVars = [...helmVars, 'name'] as const

/** Defines `helm` and configures it for the task's cluster and namespace. */
export const connectHelm = `${findHelm}${accessFunctions}resolve_access
default_kubeconfig
export HELM_NAMESPACE="$namespace"
[ -z "$context" ] || [ "$config" = '{}' ] || export HELM_KUBECONTEXT="$context"
[ -z "$server" ] || export HELM_KUBEAPISERVER="$server"
[ -z "$token" ] || export HELM_KUBETOKEN="$token"
[ -z "$authority" ] || export HELM_KUBECAFILE="$authority"
[ "$verify" = true ] || export HELM_KUBEINSECURE_SKIP_TLS_VERIFY=true
`

export const releaseValues = (args: ReleaseArgs) => ({
  ...accessOf(args),
  binary: args.binary_path,
  namespace: args.release_namespace,
  name: args.name,
})

/** The states are always passed to `helm list` explicitly, because Helm 4 has no `--all` and its default differs from Helm 3. */
export const releaseStates = [
  'deployed',
  'failed',
  'pending',
  'superseded',
  'uninstalled',
  'uninstalling',
] as const

/** A row of `helm list`, with the values of the release. */
export interface Release {
  readonly status: string
  /** The chart name and version, such as `name-1.2.3`. */
  readonly chart: string
  readonly app_version: string
  readonly revision: string
  readonly values: unknown
}

const releaseScript = shellScript(
  'read-helm-release',
  'probe',
  [...releaseVars, 'filter', 'states', 'all'],
  `${connectHelm}eval "set -- $states"
list=$(helm list "$@" -o json --filter "$filter") || exit 1
printf '%s\\n' "$list"
case $list in *'"name"'*) helm get values "$name" "--all=$all" -o json ;; esac`,
)

/** Returns the release if it is in one of `states`. If `all` is true, its values include the chart's defaults. */
export async function readRelease(
  host: ProbeHost,
  args: ReleaseArgs,
  states: readonly string[] = releaseStates,
  all = false,
): Promise<Release | undefined> {
  const { stdout } = await host.query(
    releaseScript({
      ...releaseValues(args),
      filter: `^${args.name.replace(/[^\w-]/g, '\\$&')}$`,
      states: states.map((state) => `--${state}`).join(' '),
      all: `${all}`,
    }),
  )
  const [list = '[]', values = 'null'] = outputText(stdout).split('\n')
  const [release] = readJson('helm', list) as Release[]
  return release && { ...release, values: readJson('helm', values) ?? {} }
}

/** Runs a mutating helm script and returns its output fields. @throws ModuleFailure with the same fields if it fails */
export async function runHelm(
  host: ApplyHost,
  script: Parameters<ApplyHost['run']>[0],
  command: readonly string[],
  action: string,
): Promise<ResultFields> {
  const completed = await host.run(script)
  const fields = {
    ...outputFields(completed),
    stdout: completed.stdout.toString('utf8'),
    stderr: completed.stderr.toString('utf8'),
    command: command.join(' '),
  }
  if (completed.code === 0) return fields
  const reason = fields.stderr_lines.slice(-5).join('\n') || `exit code ${completed.code}`
  throw new ModuleFailure(`could not ${action}: ${reason}`, fields)
}
