import { isDeepStrictEqual } from 'node:util'
import { type Change, defineModule, type ProbeHost } from 'tsplay'
import {
  creation,
  deletion,
  joinExpandedWords,
  joinWords,
  jsonForYaml,
  outputText,
  readJson,
  shellScript,
  yesNo,
} from 'tsplay/kit'
import {
  type HelmArgs as Args,
  helmArgs as args,
  chartOptions,
  uninstallOptions,
  upgradeOptions,
  valueOptions,
} from './helm-args.js'
import {
  connectHelm,
  findHelm,
  helmVars,
  type Release,
  readRelease,
  releaseAliases,
  releaseValues,
  releaseVars,
  runHelm,
} from './helm-client.js'

const chartScript = shellScript(
  'probe-helm-chart',
  'probe',
  ['binary', 'update', 'words'],
  `${findHelm}if [ "$update" = yes ]; then
  # A probe must not change the cache of the host.
  HELM_REPOSITORY_CACHE=$(mktemp -d) || exit 1
  export HELM_REPOSITORY_CACHE
  trap 'rm -rf -- "$HELM_REPOSITORY_CACHE"' EXIT
  helm repo update >&2 || exit 1
fi
eval "set -- $words"
helm show chart "$@"`,
)

// A dry run with an empty chart makes helm merge the values by its own rules without rendering anything.
const valuesScript = shellScript(
  'probe-helm-values',
  'probe',
  [...releaseVars, 'words'],
  `${connectHelm}make_private
mkdir "$private/empty" || exit 1
printf 'apiVersion: v2\\nname: empty\\nversion: 0.0.0\\n' >"$private/empty/Chart.yaml" || exit 1
eval "set -- $words"
helm upgrade "$name" "$private/empty" --dry-run -o json "$@"`,
)

const applyScript = shellScript(
  'apply-helm-release',
  'apply',
  [...helmVars, 'update', 'dependent', 'force', 'conflicts', 'words'],
  `${connectHelm}if [ "$update" = yes ]; then helm repo update >&2 || exit 1; fi
eval "dependent=$dependent"
if [ -d "$dependent" ]; then helm dependency update "$dependent" >&2 || exit 1; fi
eval "set -- $words"
if [ "$force" = yes ]; then
  case $(helm version --short) in
    v3*) set -- "$@" --force ;;
    *) set -- "$@" --force-replace --server-side=false ;;
  esac
elif [ "$conflicts" = yes ]; then
  case $(helm version --short) in
    v3*) ;;
    *) set -- "$@" --force-conflicts --server-side=true ;;
  esac
fi
helm "$@"`,
)

interface State {
  readonly release: Release | undefined
  /** The chart and values that an upgrade would install. Only set if the release exists. */
  readonly wanted?: Pick<Release, 'chart' | 'app_version' | 'values'>
}

const exists = (release: Release | undefined): release is Release =>
  release !== undefined && !release.status.startsWith('uninstall')

const fileOptions = (args: Args): string[] => args.values_files.flatMap((file) => ['--values', file])

export const helm = defineModule({
  name: 'helm',
  doc: {
    summary: 'Install, upgrade or uninstall Helm charts',
    description:
      'Runs the `helm` of the host, version 3 or 4. A release is upgraded if its chart, version or values differ, or if its last ' +
      'upgrade failed. Returns the release with its values as `status`.',
    examples: [
      '- name: Install cert-manager\n  helm:\n    name: cert-manager\n    release_namespace: cert-manager\n    create_namespace: true\n    chart_ref: jetstack/cert-manager\n    chart_version: v1.18.2\n    release_values: { crds: { enabled: true } }',
    ],
  },
  args,
  aliases: {
    ...releaseAliases,
    state: 'release_state',
    values: 'release_values',
    wait_timeout: 'timeout',
    dep_up: 'dependency_update',
    skip_tls_certs_check: 'insecure_skip_tls_verify',
  },
  async probe(host, args: Args): Promise<State> {
    const release = await readRelease(host, args)
    if (args.release_state === 'absent' || !exists(release)) return { release }
    const [chart, values] = await Promise.all([readChart(host, args), wantedValues(host, args, release)])
    return { release, wanted: { ...chart, values } }
  },
  diff(args, { release, wanted }): Change<undefined> | undefined {
    const { name } = args
    if (args.release_state === 'absent') {
      if (!exists(release) && !(release && args.purge)) return undefined
      return { summary: [deletion(name, 'uninstall')], data: undefined }
    }
    const isCurrent = release?.status === 'deployed' && isDeepStrictEqual(release, { ...release, ...wanted })
    if (isCurrent && !args.force) return undefined
    const diffText = (chart: string, values: unknown) => `${chart}\n${JSON.stringify(values, null, 2)}\n`
    return {
      summary: [wanted ? `upgrade ${name} to ${wanted.chart}` : creation(name, 'install')],
      differences: [
        {
          subject: name,
          before: exists(release) ? diffText(release.chart, release.values) : '',
          after: diffText(wanted?.chart ?? args.chart_ref!, wanted?.values ?? args.release_values),
        },
      ],
      provides: ['*'],
      data: undefined,
    }
  },
  async apply(host, args) {
    const installs = args.release_state === 'present'
    const head = installs ? ['upgrade', '--install', args.name] : ['uninstall', args.name]
    const paths = installs ? [args.chart_ref!, ...fileOptions(args)] : []
    const options = installs ? upgradeOptions(args) : uninstallOptions(args)
    const script = applyScript(
      {
        ...releaseValues(args),
        update: yesNo(args.update_repo_cache),
        dependent: installs && args.dependency_update ? joinExpandedWords([args.chart_ref!]) : '',
        force: yesNo(installs && args.force),
        conflicts: yesNo(installs && args.force_conflicts),
        words: [joinWords(head), joinExpandedWords(paths), joinWords(options)].join(' '),
      },
      { stdin: jsonForYaml(args.release_values), timeoutMs: 60 * 60_000 },
    )
    const command = [args.binary_path, ...head, ...paths, ...options]
    const fields = await runHelm(host, script, command, `${head[0]} ${args.name}`)
    return { ...fields, status: (await readRelease(host, args)) ?? null }
  },
  result: ({ name, binary_path: command }, { release = null }) => ({
    name,
    status: release,
    command,
    stdout: '',
    stderr: '',
    stdout_lines: [],
    stderr_lines: [],
  }),
})

async function readChart(host: ProbeHost, args: Args): Promise<Pick<Release, 'chart' | 'app_version'>> {
  const words = `${joinExpandedWords([args.chart_ref!])} ${joinWords(chartOptions(args))}`
  const script = chartScript({ binary: args.binary_path, update: yesNo(args.update_repo_cache), words })
  const printed = outputText((await host.query(script)).stdout)
  const field = (key: string) => new RegExp(`^${key}: *["']?([^"'\\n]*)`, 'm').exec(printed)?.[1] ?? ''
  return { chart: `${field('name')}-${field('version')}`, app_version: field('appVersion') }
}

/**
 * Returns the values that the release would have after an upgrade, or undefined if the dry run fails. That failure is ignored,
 * because an earlier task may still create a values file, and the upgrade reports any real error.
 */
async function wantedValues(host: ProbeHost, args: Args, release: Release): Promise<unknown> {
  const stdin = jsonForYaml(args.release_values)
  const merges = !args.reset_values && (args.reuse_values || args.reset_then_reuse_values)
  if (!merges && args.values_files.length + args.set_values.length === 0)
    return args.reset_values || stdin !== '{}' ? JSON.parse(stdin) : release.values
  const words = `${joinExpandedWords(fileOptions(args))} ${joinWords(valueOptions(args))}`
  const { code, stdout } = await host.run(valuesScript({ ...releaseValues(args), words }, { stdin }))
  return code === 0
    ? ((readJson('helm', outputText(stdout)) as { config?: unknown }).config ?? {})
    : undefined
}
