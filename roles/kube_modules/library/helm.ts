import { isDeepStrictEqual } from 'node:util'
import { type Change, defineModule, z } from 'tsplay'
import {
  bool,
  int,
  joinWords,
  mustRun,
  name,
  nameList,
  outputText,
  readJson,
  shellScript,
  text,
  withoutEffect,
  withoutNul,
  word,
  yesNo,
} from 'tsplay/kit'
import { connectionArgs, helmBinary, useKubeconfig } from '../lib/connection.js'

const duration = text
  .refine((v) => /^(\d+[hms]?)+$/.test(v), 'must be a duration: 5m')
  .transform((v) => (/\d$/.test(v) ? `${v}s` : v))

const args = z
  .strictObject({
    name: word.describe('Name of the release.'),
    release_namespace: word.describe('Namespace of the release.'),
    release_state: z
      .enum(['present', 'absent'])
      .default('present')
      .describe('`present` installs or upgrades it, `absent` uninstalls it.'),
    chart_ref: word.optional().describe('Chart: `repository/chart`, a URL, or a path on the host.'),
    chart_repo_url: name
      .refine((v) => URL.canParse(v), 'must be a URL')
      .optional()
      .describe('URL of the repository of the chart.'),
    chart_version: word.optional().describe('Version of the chart. Default: the newest.'),
    release_values: withoutNul(z.record(z.string(), z.unknown()))
      .default({})
      .describe('Values of the chart.'),
    values_files: nameList
      .default([])
      .describe('Files with values on the host. With these, each run upgrades the release.'),
    create_namespace: bool.default(false).describe('Create the namespace.'),
    wait: bool.default(false).describe('Wait until the release is ready.'),
    timeout: duration.optional().describe('Time limit of helm, such as `10m`.'),
    atomic: bool.default(false).describe('Undo an upgrade that fails.'),
    force: bool
      .default(false)
      .describe('Replace objects that cannot be changed. Each run upgrades the release.'),
    disable_hook: bool.default(false).describe('Run no hooks.'),
    skip_crds: bool.default(false).describe('Install no custom resource definitions.'),
    dependency_update: bool.default(false).describe('Update the charts that the chart needs.'),
    update_repo_cache: bool.default(false).describe('Run `helm repo update` first.'),
    purge: bool.default(true).describe('With `absent`: also remove the release history.'),
    history_max: int.optional().describe('Number of revisions to keep.'),
    ...connectionArgs,
    binary_path: helmBinary,
    reset_values: bool
      .default(true)
      .describe('With `false`, a task without values keeps those of the release.'),
    ...withoutEffect('replace'),
  })
  .superRefine((value, context) => {
    if (value.release_state === 'present' && value.chart_ref === undefined)
      context.addIssue({ code: 'custom', message: 'is required', path: ['chart_ref'] })
  })

type Args = z.output<typeof args>

const vars = ['binary', 'update', 'kubeconfig', 'connection', 'namespace'] as const

// The newest version of a chart is asked for only where the release is there.
const probeScript = shellScript(
  'probe-helm-release',
  'probe',
  [...vars, 'name', 'chart'],
  `${useKubeconfig}eval "set -- $connection"
list=$(helm list --deployed --failed --pending --superseded --uninstalled --uninstalling -o json -n "$namespace" --filter "^$name\\$" "$@") || exit 1
printf '%s\\n' "$list"
case $list in *'"name"'*) ;; *) exit 0 ;; esac
helm get values "$name" -o json -n "$namespace" "$@" || exit 1
[ -n "$chart" ] || exit 0
if [ "$update" = yes ]; then
  # A probe must not change the cache of the host.
  HELM_REPOSITORY_CACHE=$(mktemp -d) || exit 1
  export HELM_REPOSITORY_CACHE
  trap 'rm -rf -- "$HELM_REPOSITORY_CACHE"' EXIT
  helm repo update >&2 || exit 1
fi
eval "set -- $chart"
helm show chart "$@" || exit 1`,
)

const applyScript = shellScript(
  'apply-helm-release',
  'apply',
  [...vars, 'force', 'words'],
  `${useKubeconfig}if [ "$update" = yes ]; then helm repo update >&2 || exit 1; fi
eval "set -- $words $connection"
if [ "$force" = yes ]; then
  case $(helm version --short) in
    v3*) set -- "$@" --force ;;
    *) set -- "$@" --force-replace --server-side=false ;;
  esac
fi
helm "$@" -n "$namespace" >&2`,
)

interface Release {
  readonly status: string
  /** Its chart with the version: `name-1.2.3`. */
  readonly chart: string
  readonly app_version: string
  readonly revision: string
}

interface State {
  readonly release: Release | undefined
  readonly values: unknown
  /** The chart that would be installed, in the same way; undefined where it was not asked. */
  readonly chart: string | undefined
}

const chartWords = ({ chart_ref, chart_repo_url, chart_version }: Args) => [
  chart_ref!,
  ...(chart_repo_url === undefined ? [] : ['--repo', chart_repo_url]),
  ...(chart_version === undefined ? [] : ['--version', chart_version]),
]

const baseOf = (args: Args) => ({
  binary: args.binary_path,
  update: yesNo(args.update_repo_cache),
  kubeconfig: args.kubeconfig ?? '',
  connection: joinWords([
    ...(args.context === undefined ? [] : ['--kube-context', args.context]),
    ...(args.validate_certs ? [] : ['--kube-insecure-skip-tls-verify']),
  ]),
  namespace: args.release_namespace,
})

/** Releases of charts. */
export const helm = defineModule({
  name: 'helm',
  doc: {
    summary: 'Install, upgrade or uninstall Helm charts',
    description:
      'Runs the `helm` of the host. A release is upgraded if its chart, version or values differ; with `values_files`, ' +
      'always.',
    examples: [
      '- name: Install cert-manager\n  helm:\n    name: cert-manager\n    release_namespace: cert-manager\n    create_namespace: true\n    chart_ref: jetstack/cert-manager\n    chart_version: v1.18.2\n    release_values: { crds: { enabled: true } }',
    ],
  },
  args,
  aliases: {
    release_name: 'name',
    namespace: 'release_namespace',
    state: 'release_state',
    values: 'release_values',
    wait_timeout: 'timeout',
    dep_up: 'dependency_update',
    kube_context: 'context',
    kubeconfig_path: 'kubeconfig',
    verify_ssl: 'validate_certs',
  },
  async probe(host, args: Args): Promise<State> {
    const chart = args.release_state === 'absent' ? '' : joinWords(chartWords(args))
    const printed = outputText(
      (await host.query(probeScript({ ...baseOf(args), name: args.name, chart }))).stdout,
    )
    const [list = '[]', values = 'null', ...rest] = printed.split('\n')
    const [release] = readJson('helm', list) as Release[]
    const told = (key: string) => new RegExp(`^${key}: *["']?([^"'\\n]+)`, 'm').exec(rest.join('\n'))?.[1]
    const version = told('version')
    return { release, values: readJson('helm', values), chart: version && `${told('name')}-${version}` }
  },
  diff(args, { release, values, chart }): Change<readonly string[]> | undefined {
    const { name, release_values: given } = args
    const wanted = args.reset_values || Object.keys(given).length > 0 ? given : (values ?? {})
    const isThere = release !== undefined && !release.status.startsWith('uninstall')
    if (args.release_state === 'absent') {
      if (!isThere && !(release && args.purge)) return undefined
      const keep = args.purge ? [] : ['--keep-history']
      return { summary: [`uninstall ${name}`], data: ['uninstall', name, ...keep, ...runOptions(args)] }
    }
    const differs =
      !isThere ||
      release.status !== 'deployed' ||
      release.chart !== chart ||
      !isDeepStrictEqual(values ?? {}, wanted)
    if (!differs && !args.force && args.values_files.length === 0) return undefined
    const shown = (chartName: string, object: unknown) => `${chartName}\n${JSON.stringify(object, null, 2)}\n`
    return {
      summary: [`${isThere ? 'upgrade' : 'install'} ${name}${chart === undefined ? '' : ` to ${chart}`}`],
      differences: [
        {
          subject: name,
          before: isThere ? shown(release.chart, values ?? {}) : '',
          after: shown(chart ?? args.chart_ref!, wanted),
        },
      ],
      provides: ['*'],
      data: upgradeWords(args),
    }
  },
  async apply(host, args, { data }) {
    const values = {
      ...baseOf(args),
      force: yesNo(args.force && args.release_state === 'present'),
      words: joinWords(data),
    }
    const use = { stdin: JSON.stringify(args.release_values), timeoutMs: 60 * 60_000 }
    await mustRun(host, applyScript(values, use), `${data[0]} ${args.name}`)
    return {}
  },
  result: ({ name }, { release = null }) => ({ name, status: release }),
})

const runOptions = (args: Args): string[] => [
  ...(args.wait ? ['--wait'] : []),
  ...(args.timeout === undefined ? [] : ['--timeout', args.timeout]),
  ...(args.disable_hook ? ['--no-hooks'] : []),
]

const upgradeWords = (args: Args): string[] => [
  ...[
    'upgrade',
    '--install',
    ...(args.reset_values ? ['--reset-values'] : []),
    args.name,
    ...chartWords(args),
  ],
  ...args.values_files.flatMap((one) => ['-f', one]),
  ...(Object.keys(args.release_values).length === 0 ? [] : ['-f', '-']),
  ...runOptions(args),
  ...(args.create_namespace ? ['--create-namespace'] : []),
  ...(args.atomic ? ['--atomic'] : []),
  ...(args.skip_crds ? ['--skip-crds'] : []),
  ...(args.dependency_update ? ['--dependency-update'] : []),
  ...(args.history_max === undefined ? [] : ['--history-max', `${args.history_max}`]),
]
