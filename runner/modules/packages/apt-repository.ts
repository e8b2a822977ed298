import { z } from 'zod'
import { probedLines } from '../files/edit/edit.js'
import { areSameLines, joinLines, withLf } from '../files/edit/lines.js'
import { applyTextFile, planTextFile, type TextFileChanges } from '../files/edit/text-file.js'
import { onlyMode } from '../files/lib/attributes.js'
import { contentOf } from '../files/lib/content.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { writeFile } from '../files/lib/write.js'
import { inTaskOf, isAnsibleTask } from '../kit/ansible-task.js'
import { type ApplyHost, type Change, ModuleFailure } from '../kit/module.js'
import { bool, int, mode, name } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { withoutEffect } from '../kit/without-effect.js'
import { applyPackages } from './lib/apply.js'
import {
  readSource,
  sameSource,
  sourceFileName,
  tidySources,
  withoutSource,
  withSource,
} from './lib/apt-sources.js'
import { listUpdate } from './lib/plan.js'
import { checkReachable } from './lib/reach-repository.js'
import { defaultSpec } from './lib/wanted.js'

const args = z.strictObject({
  repo: name
    .refine(
      (v) => readSource(v) !== undefined,
      'must be a line of sources.list: deb [options] URL suite components',
    )
    .describe('Line in the format of sources.list(5). The short form of PPAs is not supported.'),
  filename: name
    .refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.-]*$/.test(v), 'must be letters, digits, _, . and -')
    .optional()
    .describe('File name in sources.list.d, without `.list`. Default: derived from the URL.'),
  state: z.enum(['present', 'absent']).default('present'),
  update_cache: bool.default(true).describe('Update the package lists after a change.'),
  mode: mode
    .optional()
    .describe(
      'Mode of a new file; in Jinja, of the file that gets the line. Default: 0644; in Jinja, that of the umask.',
    ),
  update_cache_retries: int.default(0).describe('Number of retries if the package lists cannot be fetched.'),
  update_cache_retry_max_delay: int.default(12).describe('Maximum delay between retries, in seconds.'),
  ...withoutEffect('install_python_apt', 'validate_certs'),
})

type Args = z.output<typeof args>

/** A list to rewrite. The line is added to or removed from a target. */
type List = FileProbeResult & { readonly isTarget: boolean }

const probeScript = shellScript(
  'probe-apt-sources',
  'probe',
  ['root'],
  `if [ -d "$root/sources.list.d" ]; then ls "$root/sources.list.d" >/dev/null || exit 1; fi
for file in "$root/sources.list" "$root"/sources.list.d/*.list; do
  [ -e "$file" ] || continue
  printf '=== %s\\n' "$file"
  sed 's/^/|/' "$file" || exit 1
  echo
done`,
)

const root = '/etc/apt'

/** Manages an apt repository in the one-line format. */
export const aptRepository = editsSharedFile({
  name: 'apt_repository',
  doc: {
    summary: 'Manage apt repositories in sources.list format',
    description:
      'The line is searched in all files; spaces and the order of options are ignored. If the lists of a new ' +
      'repository cannot be fetched, the change is undone. `deb822_repository` uses the newer format, which includes ' +
      'the signing key.',
    examples: [
      '- name: Add the backports repository\n  apt_repository: { repo: deb http://deb.debian.org/debian bookworm-backports main, filename: backports }',
    ],
  },
  args,
  aliases: { 'update-cache': 'update_cache' },
  // Needs one round trip if nothing changes, and a second one to fetch the files to edit.
  async probe(host, args: Args): Promise<List[]> {
    const { stdout } = await host.query(probeScript({ root }))
    const files = stdout.toString('utf8').split(/^=== /m).slice(1)
    const lists = files.map((text) => {
      const [path = '', ...lines] = text.split('\n')
      return { path, lines: lines.filter((line) => line.startsWith('|')).map((line) => line.slice(1)) }
    })
    const listsWithSource = lists.filter(({ lines }) => lines.some((line) => sameSource(line, args.repo)))
    const isWanted = args.state === 'present'
    const isDone = listsWithSource.length > 0 === isWanted
    const ownPath = `${root}/sources.list.d/${args.filename ?? sourceFileName(args.repo)}.list`
    const target =
      lists.find(({ lines }) => withSource(lines, args.repo).length === lines.length)?.path ?? ownPath
    const edited = isDone ? [] : isWanted ? [target] : listsWithSource.map(({ path }) => path)
    // With any change, Ansible rewrites all lists.
    const tidied = (lines: string[], enables: boolean) =>
      tidySources(lines, enables || !isWanted ? args.repo : '', isWanted)
    const enablesCopy = lists.some(({ lines }) => !areSameLines(tidied(lines, true), tidied(lines, false)))
    const untidy = lists.filter(
      ({ lines }) => lines.length === 0 || !areSameLines(tidied(lines, true), lines),
    )
    const others = isAnsibleTask(args) && (!isDone || enablesCopy) ? untidy.map(({ path }) => path) : []
    const paths = [...new Set([...edited, ...others])]
    return Promise.all(
      paths.map(async (path) => ({
        ...(await probeFile(host, { path, follow: true, contentLimit: 1024 * 1024 })),
        isTarget: edited.includes(path),
      })),
    )
  },
  diff(args, probedFiles): Change<{ files: TextFileChanges[]; probedFiles: FileProbeResult[] }> | undefined {
    const changes = probedFiles.flatMap((answer) => planList(args, answer) ?? [])
    if (changes.length === 0) return undefined
    return {
      ...changes[0],
      summary: [...changes.flatMap(({ summary }) => summary), ...(args.update_cache ? [listUpdate] : [])],
      differences: changes.flatMap(({ differences = [] }) => differences),
      data: { files: changes.map(({ data }) => data), probedFiles },
    }
  },
  async findMissing(host, { repo, state, update_cache }) {
    if (state === 'present' && update_cache) await checkReachable(host, repo)
    return []
  },
  async apply(host, args, { data: { files, probedFiles } }) {
    for (const file of files) await applyTextFile(host, file)
    if (!args.update_cache) return {}
    const spec = { ...defaultSpec, ...args, use: 'apt', names: [], state: 'present' } as const
    try {
      await applyPackages(host, spec, { manager: 'apt', names: [], update: true, pending: false })
    } catch (error) {
      for (const answer of probedFiles) await restoreFile(host, answer)
      throw error instanceof ModuleFailure
        ? new ModuleFailure(
            [error.message, ...probedFiles.map(({ path }) => `${path} was restored`)].join('\n'),
            error.fields,
          )
        : error
    }
    return {}
  },
  result: (args) => ({ repo: args.repo, state: args.state }),
})

/** Atomically restores a file to its probed state. */
async function restoreFile(host: ApplyHost, { path, file, content }: FileProbeResult): Promise<void> {
  if (file.kind === 'absent') return applyTextFile(host, { remove: path })
  await writeFile(host, {
    path,
    content: contentOf(content ?? Buffer.alloc(0)),
    attributes: onlyMode(file.mode),
    before: file,
    backup: false,
    validate: '',
    follow: true,
  })
}

function planList(args: Args, probed: List): Change<TextFileChanges> | undefined {
  const before = probedLines(probed)
  const isWanted = args.state === 'present'
  const attributes = inTaskOf(args, probed.file.kind === 'absent' ? { mode: args.mode } : {})
  if (isAnsibleTask(args)) {
    const tidy = tidySources(before.lines, args.repo, isWanted)
    const lines =
      isWanted && probed.isTarget
        ? withSource(tidy, tidySources([args.repo.replace(/#.*/, '')], '', true)[0]!)
        : tidy
    // Ansible sets the mode of every file that gets a new line.
    const wanted = lines.length > tidy.length ? inTaskOf(args, { mode: args.mode }) : attributes
    return planTextFile(wanted, probed, lines.length === 0 ? undefined : withLf(lines))
  }
  const after = (isWanted ? withSource : withoutSource)(before.lines, args.repo)
  const empty = after.every((line) => line.trim() === '') && probed.path !== `${root}/sources.list`
  return planTextFile(attributes, probed, empty ? undefined : joinLines(before, after))
}
