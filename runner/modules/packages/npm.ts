import { z } from 'zod'
import { expandPath } from '../files/lib/fragments.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText, readJson } from '../kit/outcome.js'
import { bool, name, path, word } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'

const args = z
  .strictObject({
    name: word.optional().describe('Package name. Default: the dependencies in the package.json of `path`.'),
    version: word.optional().describe('Version of the package.'),
    path: path.optional().describe('Directory to install to. It is created if it does not exist.'),
    global: bool.default(false).describe('Install for all users.'),
    state: z.enum(['present', 'latest', 'absent']).default('present'),
    ci: bool.default(false).describe('Install the exact versions of the lock file in `path` (`npm ci`).'),
    production: bool.default(false).describe('Do not install development dependencies.'),
    registry: name
      .refine((v) => URL.canParse(v), 'must be a URL')
      .optional()
      .describe('Registry to install from.'),
    executable: name
      .refine(isCommand, 'must be a program')
      .optional()
      .describe('Path of npm. Default: the npm in the PATH.'),
    ignore_scripts: bool.default(false).describe('Do not run scripts of packages.'),
    unsafe_perm: bool.default(false).describe('Run scripts of packages as root.'),
    no_optional: bool.default(false).describe('Do not install optional dependencies.'),
    no_bin_links: bool.default(false).describe('Do not create links to the programs of packages.'),
    force: bool.default(false).describe('Overwrite files that npm did not install.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.version !== undefined && value.name === undefined) issue('needs name', 'version')
    if (value.ci && value.state === 'absent') issue('cannot be used with state: absent', 'ci')
    if (value.path === undefined && !value.global) issue('is required, unless global is set', 'path')
    if (value.state === 'absent' && value.name === undefined) issue('is required with state: absent', 'name')
  })

const expand = `${expandPath}fs_expand "$path"
path=$fs_path
`

type Args = z.output<typeof args>

const useNpm = `if [ -n "$path" ] && [ -d "$path" ]; then cd -- "$path" || exit 1; fi
eval "set -- $npm"
command -v "$1" >/dev/null 2>&1 || { echo 'no npm'; exit "$without"; }
`

// Ignore npm's exit code, which is 1 if packages are missing or outdated. Its output has that information.
const probeScript = shellScript(
  'probe-npm',
  'probe',
  ['npm', 'path', 'options', 'latest', 'without'],
  `${expand}${useNpm}if [ -n "$path" ] && [ ! -d "$path" ]; then echo '{}'; exit 0; fi
eval "set -- \\"\\$@\\" list --json --depth=0 $options"
"$@" 2>/dev/null
[ "$latest" = yes ] || exit 0
printf '\\n=== outdated\\n'
eval "set -- $npm outdated --json $options"
"$@" 2>/dev/null
exit 0`,
)

const applyScript = shellScript(
  'apply-npm',
  'apply',
  ['npm', 'path', 'words', 'without'],
  `${expand}if [ -n "$path" ]; then mkdir -p -- "$path" || exit 1; fi
${useNpm}eval "set -- \\"\\$@\\" $words"
"$@" >&2`,
)

// Checks that the registry has the package, without installing it. Paths and URLs are not checked.
const missingScript = shellScript(
  'missing-npm',
  'probe',
  ['npm', 'path', 'words', 'name', 'without'],
  `${expand}${useNpm}if [ -z "$name" ]; then
  [ -f "\${path:-.}/package.json" ] || printf 'file:%s\\n' "$path/package.json"
  exit 0
fi
eval "set -- \\"\\$@\\" $words"
cmd_output=$("$@" 2>&1) && [ -n "$cmd_output" ] && exit 0
case $cmd_output in
  '' | *E404* | *ETARGET* | *'No match'*) printf 'package:%s\\n' "$name" ;;
  *) printf '%s\\n' "$cmd_output" >&2; exit 1 ;;
esac`,
)

interface ListedPackage {
  readonly version?: string
  readonly missing?: boolean
  readonly invalid?: boolean | string
}

interface State {
  readonly npm: boolean
  readonly installed: ReadonlyMap<string, ListedPackage>
  readonly outdated: readonly string[]
}

/** Manages Node.js packages. */
export const npm = defineModule({
  name: 'npm',
  doc: {
    summary: 'Manage Node.js packages with npm',
    examples: ['- name: Install a program for all users\n  npm: { name: prettier, global: true }'],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const options = joinWords([...(args.global ? ['--global'] : []), ...registryOf(args)])
    const latest = args.state === 'latest' ? 'yes' : 'no'
    const values = { npm: npmOf(args), path: args.path ?? '', options, latest, without: '0' }
    const printed = outputText((await host.query(probeScript(values))).stdout)
    if (printed.startsWith('no npm')) return { npm: false, installed: new Map(), outdated: [] }
    const [list = '', outdated = ''] = printed.split(/^=== outdated$/m)
    const { dependencies = {} } = objectOf(list) as { dependencies?: Record<string, ListedPackage> }
    return {
      npm: true,
      installed: new Map(Object.entries(dependencies)),
      outdated: Object.keys(objectOf(outdated)),
    }
  },
  diff(args, state): Change<readonly string[]> | undefined {
    const steps = state.npm
      ? stepsFor(args, state)
      : [[args.state === 'absent' ? 'uninstall' : 'install', packageSpecOf(args)]]
    if (steps.length === 0) return undefined
    const [command = '', ...subjects] = steps[0]!.filter((one) => one !== '')
    return {
      summary: [
        {
          action: command === 'uninstall' ? 'delete' : command === 'update' ? 'change' : 'create',
          verb: 'npm',
          subject: `${[command, ...subjects].join(' ')}${args.path === undefined ? '' : ` in ${args.path}`}`,
        },
      ],
      ...(state.npm ? {} : { requires: ['command:npm'] }),
      provides: ['*'],
      data: [command, ...optionsOf(args), ...subjects],
    }
  },
  async findMissing(host, args, { data, requires }) {
    const name = packageSpecOf(args)
    if (requires?.length || data[0] === 'uninstall' || /[/:]/.test(name.replace(/^@[^/]+\//, ''))) return []
    const words = joinWords(['view', ...registryOf(args), name, 'version'])
    const values = { npm: npmOf(args), path: args.path ?? '', words, name, without: '0' }
    const missing = outputText((await host.query(missingScript(values))).stdout)
    return missing === '' ? [] : [missing]
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure('npm is not installed on this host')
    const values = { npm: npmOf(args), path: args.path ?? '', words: joinWords(data), without: '1' }
    await mustRun(host, { ...applyScript(values), timeoutMs: 60 * 60_000 }, `run npm ${data[0]}`)
    return {}
  },
  result: ({ name = null, path = null, state }) => ({ name, path, state }),
})

/** Parses npm's JSON output, which is empty if there is nothing to list. */
const objectOf = (text: string) => (text.trim() === '' ? {} : (readJson('npm', text) as object))

const npmOf = ({ executable = 'npm' }: Args) => joinWords(splitShellWords(executable))
const registryOf = ({ registry }: Args) => (registry === undefined ? [] : ['--registry', registry])
const packageSpecOf = ({ name = '', version }: Args) =>
  version === undefined || name === '' ? name : `${name}@${version}`

const optionsOf = (args: Args): string[] => [
  ...(args.global ? ['--global'] : []),
  ...(args.production ? ['--omit=dev'] : []),
  ...(args.ignore_scripts ? ['--ignore-scripts'] : []),
  ...(args.unsafe_perm ? ['--unsafe-perm'] : []),
  ...(args.no_optional ? ['--omit=optional'] : []),
  ...(args.no_bin_links ? ['--no-bin-links'] : []),
  ...(args.force ? ['--force'] : []),
  ...registryOf(args),
]

/** Returns the npm command to run and its package, or nothing if no change is needed. `npm ci` always reinstalls. */
function stepsFor(args: Args, { installed, outdated }: State): string[][] {
  const { name, version, state, ci } = args
  if (ci) return [['ci']]
  if (state === 'absent') return installed.has(name!) ? [['uninstall', name!]] : []
  const isInstalled = (one: ListedPackage | undefined) => one !== undefined && !one.missing && !one.invalid
  const needsInstall =
    name === undefined
      ? [...installed.values()].some((one) => !isInstalled(one)) || installed.size === 0
      : !isInstalled(installed.get(name)) ||
        (version !== undefined && installed.get(name)?.version !== version)
  if (needsInstall) return [['install', packageSpecOf(args)]]
  const isOutdated =
    state === 'latest' &&
    version === undefined &&
    (name === undefined ? outdated.length > 0 : outdated.includes(name))
  if (!isOutdated) return []
  return name === undefined ? [['update']] : [['install', `${name}@latest`]]
}
