import { z } from 'zod'
import { creation, deletion, type Phrase } from '../../changes.js'
import { webOptions, webVars } from '../files/lib/download.js'
import { webGet } from '../files/lib/web-get.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, name, word } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { readSections } from './lib/yum-section.js'

const args = z
  .strictObject({
    name: word.optional().describe('Alias of the repository.'),
    repo: name
      .refine((v) => !v.startsWith('-'), 'must be a URL or a path')
      .optional()
      .describe('URL of the repository, or URL or path of a `.repo` file.'),
    state: z.enum(['present', 'absent']).default('present'),
    description: name.optional().describe('Human-readable name.'),
    enabled: bool.default(true).describe('Use the repository.'),
    autorefresh: bool.default(true).describe('Refresh the metadata automatically.'),
    disable_gpg_check: bool.default(false).describe('Accept packages without a valid signature.'),
    priority: int.optional().describe('Priority. Lower values take precedence.'),
    overwrite_multiple: bool.default(false).describe('Replace several repositories with this alias or URL.'),
    auto_import_keys: bool.default(false).describe('Trust the key of the repository.'),
    runrefresh: bool.default(false).describe('Refresh the metadata after a change.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const isFile = value.repo?.endsWith('.repo') === true
    if (value.repo === undefined && (value.state === 'present' || value.name === undefined))
      issue('is required', 'repo')
    else if (value.name === undefined && value.state === 'present' && !isFile) issue('is required', 'name')
    if (value.name !== undefined && isFile) issue('cannot be used with a .repo file', 'name')
  })

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-zypper-repositories',
  'probe',
  ['file', 'url', 'timeout', ...webVars],
  `${webGet}command -v zypper >/dev/null 2>&1 || { echo 'zypper is not installed on this host' >&2; exit 1; }
for repo in /etc/zypp/repos.d/*.repo; do
  [ ! -e "$repo" ] || { cat "$repo" && echo; } || exit 1
done
echo '=== wanted'
if [ -n "$url" ]; then web_get - || { printf '%s\\n' "could not fetch $url" >&2; exit 1; }
elif [ -n "$file" ]; then cat "$file" || exit 1
fi`,
)

const applyScript = shellScript('apply-zypper-repository', 'apply', ['commands'], `eval "$commands" >&2`)

/** A repository as defined by a section of a .repo file. */
export interface ZypperRepo {
  readonly alias: string
  readonly url: string
  readonly name: string
  readonly enabled: boolean
  readonly autorefresh: boolean
  readonly gpgcheck: boolean
  readonly priority: number
}

/** Parses .repo files with zypper's defaults: enabled, no autorefresh, and signatures verified. */
export function readRepos(text: string): ZypperRepo[] {
  return readSections(text).map(({ id, options }) => ({
    alias: id,
    url: (options.get('baseurl') ?? options.get('mirrorlist') ?? '').replace(/\/+$/, ''),
    name: options.get('name') ?? id,
    enabled: options.get('enabled') !== '0',
    autorefresh: options.get('autorefresh') === '1',
    gpgcheck: options.get('gpgcheck') !== '0',
    priority: Number(options.get('priority') ?? 99),
  }))
}

interface State {
  readonly existing: readonly ZypperRepo[]
  /** The repository defined by `repo`, if that is a .repo file. */
  readonly fromFile: ZypperRepo | undefined
}

/** Manages zypper repositories. */
export const zypperRepository = defineModule({
  name: 'zypper_repository',
  doc: {
    summary: 'Manage zypper repositories',
    examples: [
      '- name: Add the k3s repository\n  zypper_repository:\n    name: rancher-k3s-common\n    repo: https://rpm.rancher.io/k3s/stable/common/microos/noarch\n    auto_import_keys: true',
    ],
  },
  args,
  aliases: { refresh: 'autorefresh' },
  async probe(host, { repo = '' }: Args): Promise<State> {
    const isFile = repo.endsWith('.repo')
    const url = isFile && /^https?:/.test(repo) ? repo : ''
    const values = { file: isFile && url === '' ? repo : '', url, timeout: '10' }
    const script = probeScript({ ...values, ...webOptions({ url, sha256: '', headers: {} }) })
    const [existing = '', wanted = ''] = outputText((await host.query(script)).stdout).split(/^=== wanted$/m)
    const [fromFile] = readRepos(wanted)
    if (isFile && !fromFile) throw new ModuleFailure(`the file ${repo} defines no repository`)
    return { existing: readRepos(existing), fromFile }
  },
  diff(args, { existing, fromFile }): Change<string> | undefined {
    const wanted = fromFile ? withOverrides(fromFile, args) : wantedRepo(args)
    const found = existing.filter(
      (one) => one.alias === wanted.alias || (wanted.url !== '' && one.url === wanted.url),
    )
    const remove = found.map((one) => ['zypper', '--non-interactive', 'removerepo', one.alias])
    if (args.state === 'absent') {
      if (found.length === 0) return undefined
      return changeOf(
        found.map((one) => deletion(`the repository ${one.alias}`)),
        found,
        [],
        remove,
      )
    }
    if (found.length > 1 && !args.overwrite_multiple)
      throw new ModuleFailure(
        `several repositories match ${wanted.alias}: ${found.map((one) => one.alias).join(', ')}`,
        {},
        'to replace them, set overwrite_multiple: true',
      )
    const [current] = found
    if (found.length === 1 && isSame(current!, wanted, args)) return undefined
    const commands = [...remove, addCommand(args, wanted), ...refreshCommand(args, wanted)]
    return changeOf(
      [current ? `change the repository ${wanted.alias}` : creation(`the repository ${wanted.alias}`, 'add')],
      found,
      [wanted],
      commands,
    )
  },
  async apply(host, args, { data }) {
    const script = { ...applyScript({ commands: data }), timeoutMs: 600_000 }
    await mustRun(host, script, `${args.state === 'absent' ? 'remove' : 'add'} the repository`)
    return {}
  },
  result: ({ name = null, repo = null, state }) => ({ name, repo, state }),
})

/** Overrides the settings of a `.repo` file with the arguments that differ from their defaults. */
const withOverrides = (repo: ZypperRepo, args: Args): ZypperRepo => ({
  ...repo,
  name: args.description ?? repo.name,
  enabled: repo.enabled && args.enabled,
  autorefresh: repo.autorefresh && args.autorefresh,
  gpgcheck: repo.gpgcheck && !args.disable_gpg_check,
  priority: args.priority ?? repo.priority,
})

const wantedRepo = (args: Args): ZypperRepo => ({
  alias: args.name ?? '',
  url: (args.repo ?? '').replace(/\/+$/, ''),
  name: args.description ?? args.name ?? '',
  enabled: args.enabled,
  autorefresh: args.autorefresh,
  gpgcheck: !args.disable_gpg_check,
  priority: args.priority ?? 99,
})

/** Compares two repositories. The description and the priority are compared only if the task sets them. */
const isSame = (current: ZypperRepo, wanted: ZypperRepo, { description, priority }: Args) =>
  current.alias === wanted.alias &&
  current.url === wanted.url &&
  current.enabled === wanted.enabled &&
  current.autorefresh === wanted.autorefresh &&
  current.gpgcheck === wanted.gpgcheck &&
  (description === undefined || current.name === wanted.name) &&
  (priority === undefined || current.priority === wanted.priority)

const addCommand = ({ repo, priority }: Args, wanted: ZypperRepo) => [
  ...['zypper', '--non-interactive', 'addrepo', '--name', wanted.name],
  ...(wanted.gpgcheck ? ['--gpgcheck'] : ['--no-gpgcheck']),
  ...(wanted.enabled ? [] : ['--disable']),
  ...(wanted.autorefresh ? ['--refresh'] : repo!.endsWith('.repo') ? ['--no-refresh'] : []),
  ...(priority === undefined ? [] : ['--priority', `${priority}`]),
  ...(repo!.endsWith('.repo') ? [repo!] : [repo!, wanted.alias]),
]

const refreshCommand = ({ auto_import_keys, runrefresh }: Args, { alias }: ZypperRepo) =>
  auto_import_keys || runrefresh
    ? [
        [
          ...['zypper', '--non-interactive', ...(auto_import_keys ? ['--gpg-auto-import-keys'] : [])],
          ...['refresh', '--force', '-r', alias],
        ],
      ]
    : []

const changeOf = (
  summary: Phrase[],
  before: readonly ZypperRepo[],
  after: readonly ZypperRepo[],
  commands: readonly (readonly string[])[],
): Change<string> => ({
  summary,
  differences: [{ subject: 'zypper repositories', before: linesOf(before), after: linesOf(after) }],
  provides: ['*'],
  data: commands.map(joinWords).join(' &&\n'),
})

const linesOf = (repos: readonly ZypperRepo[]) =>
  repos
    .map((one) =>
      Object.entries(one)
        .map(([key, value]) => `${key}=${value}\n`)
        .join(''),
    )
    .join('')
