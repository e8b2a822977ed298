import { dirname } from 'node:path'
import type { Readable } from 'node:stream'
import type { z } from 'zod'
import { probeGuards } from '../commands/creates-removes.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { ifRemote } from '../kit/host-paths.js'
import {
  type ApplyHost,
  type Change,
  type Controller,
  defineModule,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
  Unpredictable,
} from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool } from '../kit/schema.js'
import { yesNo } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { args, isRemote, isUrl, type Source } from './archive/args.js'
import {
  checkNames,
  type Entry,
  type Manifest,
  normalizePath,
  readListing,
  readTar,
  readZipListing,
} from './archive/manifest.js'
import { extract, listArchive, probeEntries } from './archive/scripts.js'
import { isSelected, readOptions, type Selection, selectEntries } from './archive/select.js'
import { folderMode, onlyMode } from './lib/attributes.js'
import { withDecryption } from './lib/content.js'
import { redactUrl } from './lib/download.js'
import { missingOwners } from './lib/missing-owners.js'
import { modeAfter, parentMode } from './lib/mode.js'
import { probeFile } from './lib/probe.js'
import { removeUpload, uploadInto, uploadPath } from './lib/upload.js'
import { writeFile } from './lib/write.js'

const isTar = (src: string) => /\.(tar|tar\.gz|tgz)$/i.test(src)

/** Returns whether the archive can be listed before it is transferred to the host. */
const canListEarly = (args: Source & { src: string }) => (isRemote(args) ? !isUrl(args.src) : isTar(args.src))

type Args = z.output<typeof args> & {
  /** Added by `prepare` if the archive is on the controller. */
  readonly local?: { readonly sha256: string; stream(): Readable; readonly manifest: Manifest | undefined }
}

const selectionOf = ({ include, exclude, extra_opts }: Args): Selection => {
  const extraOptions = readOptions(extra_opts)
  return {
    include: [...include, ...extraOptions.include],
    exclude: [...exclude, ...extraOptions.exclude],
    strip: extraOptions.strip,
  }
}

interface State {
  readonly skip?: string
  /** The selected entries, or undefined if the archive is missing or was not listed. */
  readonly manifest?: Manifest | undefined
  readonly missing?: readonly string[]
  readonly different?: readonly string[]
}

/** Extracts archives on the host. */
export const unarchive = defineModule({
  name: 'unarchive',
  doc: {
    summary: 'Extract an archive on the host',
    description:
      'The archive is transferred only if extracting it would change something. It is extracted to a temporary ' +
      'directory on the same file system and moved into place when complete. Archives with paths outside `dest` are ' +
      'rejected.',
    examples: [
      '- name: Extract the CNI plugins\n  unarchive: { src: cni-plugins.tgz, dest: /opt/cni/bin }',
      '- name: Extract a downloaded archive\n  unarchive: { src: /tmp/a.zip, dest: /opt, remote_src: true, creates: /opt/a }',
      '- name: Extract only the helm binary\n  unarchive:\n    src: helm-v3.tar.gz\n    dest: /usr/local/bin\n    include: [linux-amd64/helm]\n    extra_opts: [--strip-components=1]',
    ],
  },
  args: args as z.ZodType<Args>,
  sourceOnHost: ({ remote_src, copy }) => ifRemote(bool.safeParse(copy).data === false || remote_src),
  prepare: (args, controller) => prepare(args, withDecryption(controller, args)),
  probe: (host, args: Args) => probe(host, args),
  diff(args, state): Change<Manifest | undefined> | undefined {
    if (state.skip !== undefined) return undefined
    const changed = [...(state.different ?? [])]
    if (state.manifest && changed.length === 0 && !state.missing?.length) return undefined
    const names = state.manifest?.entries.map((entry) => entry.path) ?? []
    return {
      summary: [`unpack ${redactUrl(args.src)} into ${args.dest}`],
      differences: [{ subject: args.dest, before: '', after: changed.map((one) => `${one}\n`).join('') }],
      requires: state.missing ?? [],
      provides: [...names.map((name) => `file:${args.dest.replace(/\/$/, '')}/${name}`), '*'],
      data: state.manifest,
    }
  },
  async findMissing(host, args, { data }) {
    if (data === undefined && args.creates === undefined)
      throw new Unpredictable(`what ${redactUrl(args.src)} would change is only known when it is on the host`)
    return missingOwners(host, args)
  },
  async apply(host, args, { data, requires }) {
    const [absent] = requires ?? []
    if (absent !== undefined) throw new ModuleFailure(`${absent.slice('file:'.length)} does not exist`)
    return unpack(host, args, data)
  },
  result: (args, { manifest, skip }) => ({
    src: redactUrl(args.src),
    dest: args.dest,
    ...(skip === undefined ? {} : { skipped: true, msg: `not unpacked: ${skip}` }),
    ...(args.list_files ? { files: manifest ? namesOf(args, manifest) : [] } : {}),
  }),
})

/** Returns the result field `files`. Ansible has the names as tar prints them. */
function namesOf(args: Args, { entries, hasDot }: Manifest): string[] {
  if (!isAnsibleTask(args)) return entries.map(({ path }) => path)
  const { strip } = selectionOf(args)
  const names = [...(hasDot && args.include.length === 0 ? ['./'] : []), ...entries.map(({ raw }) => raw)]
  return names.map((name) => name.split('/').slice(strip).join('/'))
}

async function prepare(args: Args, controller: Controller): Promise<Args> {
  if (isRemote(args)) return args
  const found = controller.find('files', args.src)
  const { sha256 } = await controller.digest(found)
  const manifest = isTar(args.src)
    ? await readTar(controller.stream(found), (path) => isSelected(path, selectionOf(args)))
    : undefined
  return { ...args, local: { sha256, stream: () => controller.stream(found), manifest } }
}

async function probe(host: ProbeHost, args: Args): Promise<State> {
  const guard = await probeGuards(host, { creates: args.creates }, !isAnsibleTask(args))
  if (guard.skip !== undefined) return { skip: guard.skip }
  if (!canListEarly(args)) return {}
  const all = args.local?.manifest ?? (await listRemoteArchive(host, args.src))
  if (!all) return { missing: [`file:${args.src}`] }
  checkNames(all)
  return compare(host, args, selectEntries(all, selectionOf(args), isAnsibleTask(args)))
}

/** Compares the archive with the destination. @param src its path on the host, or '' if it was hashed on the controller */
async function compare(
  host: ProbeHost,
  args: Args,
  manifest: Manifest,
  src = args.local ? '' : args.src,
): Promise<State> {
  const entries = [...manifest.entries, ...topsOf(args, manifest).map(directoryEntry)]
  const fileEntries = entries.filter(({ kind }) => kind === 'file')
  const lines = (list: readonly Entry[]) => list.map((entry) => entry.path).join('\n')
  const values = {
    dest: args.dest,
    names: lines(entries),
    files: lines(fileEntries),
    src,
    raws: rawWords(args, fileEntries),
  }
  const printed = outputText((await host.query(probeEntries(values))).stdout).split('\n')
  if (printed[0] === 'absent') return { manifest, missing: [`file:${args.dest}`] }
  const known = printed[0]!.split(' ').slice(1)
  // tar restores modes and owners only for root, and Ansible then counts a difference in them.
  const restores = isAnsibleTask(args) && host.user === 'root' && !args.keep_newer
  const different = entries.flatMap((entry, at) => {
    const line = printed[at + 1] ?? ''
    return isSame(entry, line, restores ? withStored(args, entry, line, known) : args) ? [] : [entry.path]
  })
  const sum = (at: number) => printed[entries.length + at]?.slice(0, 64)
  const sameContent = fileEntries.length === 0 || sum(1) === (src === '' ? manifest.sha256 : sum(2))
  return { manifest, different: different.length > 0 || sameContent ? different : ['other content'] }
}

const directoryEntry = (path: string): Entry => ({ kind: 'directory', path, raw: path, size: 0, target: '' })

const topsOf = ({ owner, group, mode }: Args, { tops = [] }: Manifest): readonly string[] =>
  [owner, group, mode].some((one) => one !== undefined) ? tops : []

/** Returns the directories that have entries below them, outermost first: the name in the archive, and the final name. */
function parentsOf({ entries }: Manifest): [string, string][] {
  const parents = new Map<string, string>()
  const addParent = (from: string, to: string): void => {
    if (!to.includes('/')) return
    addParent(dirname(from), dirname(to))
    parents.set(dirname(from), dirname(to))
  }
  for (const { raw, path } of entries) addParent(normalizePath(raw), path)
  return [...parents]
}

/** Returns whether an entry is in a directory that has no entry. */
function lacksParent({ entries }: Manifest): boolean {
  const paths = new Set(entries.map(({ path }) => path))
  return entries.some(({ path }) => path.includes('/') && !paths.has(path.replace(/\/[^/]*$/, '')))
}

/** Returns the selected member names as shell words, or '' if all are selected. Escapes them for unzip, which expands globs. */
function rawWords({ src, include, exclude, extra_opts }: Args, fileEntries: readonly Entry[]): string {
  if (include.length === 0 && exclude.length === 0 && extra_opts.length === 0) return ''
  const rawNames = fileEntries.map(({ raw }) => raw)
  return joinWords(/\.zip$/i.test(src) ? rawNames.map((raw) => raw.replace(/[[\]*?\\]/g, '\\$&')) : rawNames)
}

async function listRemoteArchive(host: ProbeHost, src: string): Promise<Manifest | undefined> {
  const printed = outputText((await host.query(listArchive({ src }))).stdout)
  const [format, ...lines] = printed.split('\n')
  if (format === 'absent') return undefined
  return { ...(format === 'zip' ? { entries: readZipListing(lines) } : readListing(lines)), sha256: '' }
}

/** Adds the attributes of an entry that the task does not set. @param known the users and groups of the host */
function withStored(args: Args, { stored }: Entry, line: string, known: readonly string[]): Args {
  if (!stored) return args
  const keepsOwner = !args.extra_opts.some((word) => /^(-o|--no-same-owner|--numeric-owner)$/.test(word))
  const keepsMode = !args.extra_opts.includes('--no-same-permissions')
  const ifKnown = (kind: string, name: string) =>
    keepsOwner && known.includes(kind + name) ? name : undefined
  const mode = keepsMode ? ((Number.parseInt(line, 16) & 0o7000) | stored.mode).toString(8) : undefined
  return {
    ...args,
    owner: args.owner ?? ifKnown('u:', stored.owner),
    group: args.group ?? ifKnown('g:', stored.group),
    mode: args.mode ?? mode,
  }
}

function isSame(entry: Entry, line: string, { owner, group, mode }: Args): boolean {
  if (entry.kind === 'link') return line === `link ${entry.target}`
  if (line === 'missing' || line.startsWith('link ')) return false
  const [raw = '', size, user, uid, groupName, gid] = line.split(' ')
  if (owner !== undefined && owner !== user && owner !== uid) return false
  if (group !== undefined && group !== groupName && group !== gid) return false
  const bits = Number.parseInt(raw, 16)
  const kind = bits >> 12
  const currentMode = (bits & 0o7777).toString(8).padStart(4, '0')
  if (mode !== undefined && modeAfter(mode, currentMode, kind === 4) !== currentMode) return false
  if (entry.kind === 'directory') return kind === 4
  return entry.kind === 'file' ? kind === 8 && Number(size) === entry.size : true
}

/** Extracts the archive. Returns `changed: false` if an archive that could not be listed earlier contains nothing new. */
async function unpack(host: ApplyHost, args: Args, known: Manifest | undefined): Promise<ResultFields> {
  const { local, dest, owner = '', group = '', mode = '' } = args
  const base = dest === '/' ? '/' : dest.replace(/\/$/, '')
  const src = local
    ? await uploadInto(host, base, local.stream())
    : isUrl(args.src)
      ? await download(host, args.src, base, args.validate_certs)
      : args.src
  const manifest = known ?? (await listUploaded(host, args, src))
  const fields = args.list_files ? { files: namesOf(args, manifest) } : {}
  if (!known && args.creates === undefined && !(await wouldChange(host, args, manifest, src))) {
    await removeUpload(host, src)
    return { ...fields, changed: false }
  }
  const { include, exclude, strip } = selectionOf(args)
  const values = {
    ...{ src, dest, owner, group },
    mode: /^\d/.test(mode) ? folderMode(mode) : mode,
    parent_mode: mode && parentMode(mode),
    sha: local?.sha256 ?? '',
    temp: src === args.src ? 'no' : 'yes',
    names: manifest.entries.flatMap(({ raw, path }) => [normalizePath(raw), path]).join('\n'),
    tops: topsOf(args, manifest).join('\n'),
    parents: isAnsibleTask(args) ? parentsOf(manifest).flat().join('\n') : '',
    whole: yesNo(
      include.length === 0 && exclude.length === 0 && !(isAnsibleTask(args) && lacksParent(manifest)),
    ),
    keep_newer: yesNo(args.keep_newer),
    ansible: yesNo(isAnsibleTask(args)),
    dot: yesNo(
      isAnsibleTask(args) &&
        Boolean(manifest.hasDot) &&
        include.length === 0 &&
        strip === 0 &&
        !args.keep_newer,
    ),
    options: joinWords(readOptions(args.extra_opts).passed),
  }
  const { stdout } = await mustRun(host, extract(values), `unpack ${redactUrl(args.src)} into ${dest}`)
  const lines = outputText(stdout).split('\n')
  if (lines.includes('kept')) return { ...fields, changed: false }
  const warnings = lines
    .filter(Boolean)
    .map((path) => `new files in ${path} lack its group, because the user is not a member`)
  return { ...fields, ...(warnings.length > 0 && { warnings }) }
}

async function wouldChange(host: ApplyHost, args: Args, manifest: Manifest, src: string): Promise<boolean> {
  try {
    const { missing = [], different = [] } = await compare(host, args, manifest, src)
    return missing.length > 0 || different.length > 0
  } catch (error) {
    await removeUpload(host, src)
    throw error
  }
}

/** Lists an archive after its transfer to the host, and removes the upload on failure. */
async function listUploaded(host: ApplyHost, args: Args, src: string): Promise<Manifest> {
  try {
    const all = await listRemoteArchive(host, src)
    if (!all) throw new ModuleFailure(`${redactUrl(args.src)} was not transferred`)
    checkNames(all)
    return selectEntries(all, selectionOf(args), isAnsibleTask(args))
  } catch (error) {
    await removeUpload(host, src)
    throw error
  }
}

async function download(
  host: ApplyHost,
  url: string,
  folder: string,
  validateCerts: boolean,
): Promise<string> {
  const path = uploadPath(folder, folder)
  const { file } = await probeFile(host, { path })
  await writeFile(host, {
    path,
    content: { url, sha256: '', timeout: 10, headers: {}, validateCerts },
    attributes: onlyMode('0600'),
    before: file,
    backup: false,
    validate: '',
  })
  return path
}
