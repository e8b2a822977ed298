import { creation } from '../../../changes.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../../kit/module.js'

/** The probed state of the clone and the remote repository. */
export interface GitState {
  /** Whether git is installed on the host. */
  readonly git: boolean
  readonly exists: boolean
  /** Whether the destination is not empty and not a clone. */
  readonly taken: boolean
  /** The commit that is checked out. */
  readonly head?: string | undefined
  /** The commit that `version` resolves to in the clone. */
  readonly named?: string | undefined
  /** The branch that is checked out. */
  readonly branch?: string | undefined
  /** The branch that `HEAD` means in an Ansible task: the clone's own, or the default branch at the time of cloning. */
  readonly followed?: string | undefined
  readonly url?: string | undefined
  /** The locally modified files. `submodules` lists the submodules that are not at their recorded commit. */
  readonly changed: readonly string[]
  readonly submodules: readonly string[]
  /** The remote's commits by ref, or undefined if the remote was not queried. */
  readonly refs?: ReadonlyMap<string, string> | undefined
}

export function readGit(printed: string): GitState {
  const lines = printed.split('\n')
  const all = (kind: string) =>
    lines.filter((line) => line.startsWith(`${kind} `)).map((line) => line.slice(kind.length + 1).trimEnd())
  const one = (kind: string) => all(kind)[0] || undefined
  const refs = all('ref')
  return {
    git: !lines.includes('no git'),
    exists: lines.some((line) => line.startsWith('head ')),
    taken: lines.includes('taken'),
    head: one('head'),
    named: one('named'),
    branch: one('branch'),
    followed: one('followed'),
    url: one('url'),
    changed: all('changed'),
    submodules: all('submodule'),
    refs: lines.some((line) => /^ref ?/.test(line))
      ? new Map(
          refs.filter((line) => line !== '').map((line) => [line.split('\t')[1] ?? '', line.split('\t')[0]!]),
        )
      : undefined,
  }
}

export interface GitChanges {
  readonly step: 'clone' | 'fetch'
  readonly kind: 'head' | 'branch' | 'tag' | 'commit'
  /** What to check out. It is a commit if `version` is another ref than a branch or tag, such as `refs/pull/1/head`. */
  readonly version: string
}

interface GitArgs {
  readonly repo: string
  readonly dest: string
  readonly version: string
  readonly remote: string
  readonly refspec?: string | undefined
  readonly clone: boolean
  readonly update: boolean
  readonly force: boolean
  readonly bare: boolean
}

/** @throws ModuleFailure if the clone has local changes, the destination is occupied, or the version does not exist */
export function planGit(args: GitArgs, state: GitState): Change<GitChanges> | undefined {
  const { repo, dest, version } = args
  if (!state.git) {
    const data = { step: 'clone', kind: 'head', version } as const
    return {
      summary: [creation(`${repo} to ${dest}`, 'clone')],
      requires: ['command:git'],
      provides: ['*'],
      data,
    }
  }
  if (state.taken && args.clone) throw new ModuleFailure(`${dest} is not a clone, and not empty`)
  if (state.exists ? !args.update : !args.clone) return undefined
  const target = targetOf(args, state)
  const data = { kind: target.kind, version: target.isRef ? target.commit : version }
  const provides = [`file:${dest}`, '*']
  if (!state.exists)
    return {
      summary: [creation(`${repo} to ${dest}`, 'clone')],
      differences: [{ subject: dest, before: '', after: `${target.commit}\n` }],
      provides,
      data: { step: 'clone', ...data },
    }
  if (state.changed.length > 0 && !args.force)
    throw new ModuleFailure(
      `${dest} has local changes: ${state.changed.join(', ')}`,
      { before: state.head },
      'force: true discards them',
    )
  const head = args.bare ? state.named : state.head
  const needsUpdate = head === undefined || !head.startsWith(target.commit)
  const branch = target.kind === 'branch' ? version : undefined
  // Ansible also leaves a branch for a tag or commit that the branch is at.
  const isPinned = branch !== undefined || (target.kind !== 'head' && isAnsibleTask(args))
  const needsSwitch = !needsUpdate && !args.bare && isPinned && state.branch !== branch
  const summary = [
    ...(state.url === repo ? [] : [`fetch from ${repo} instead of ${state.url ?? 'nowhere'}`]),
    ...(needsUpdate
      ? [`update ${dest} to ${version === 'HEAD' ? target.commit.slice(0, 12) : version}`]
      : []),
    ...(needsSwitch ? [`switch ${dest} to ${version}`] : []),
    ...state.changed.map((file) => `discard the changes of ${file.replace(/^\S+ +/, '')}`),
    ...state.submodules.map((line) => `update the submodule ${line.split(' ')[1] ?? ''}`),
  ]
  if (summary.length === 0) return undefined
  return {
    summary,
    differences: needsUpdate
      ? [{ subject: dest, before: `${head ?? ''}\n`, after: `${target.commit}\n` }]
      : [],
    provides,
    data: { step: 'fetch', ...data },
  }
}

interface Target extends Pick<GitChanges, 'kind'> {
  readonly commit: string
  readonly isRef?: true
}

/** Resolves `version` to a commit. A branch wins over a tag of the same name, and annotated tags are peeled. */
export function targetOf(args: GitArgs, { refs, named }: GitState): Target {
  const { version } = args
  const resolveRef = (ref: string) => refs?.get(`${ref}^{}`) ?? refs?.get(ref)
  const head = resolveRef('HEAD')
  if (version === 'HEAD' && head) return { kind: 'head', commit: head }
  const branch = resolveRef(`refs/heads/${version}`)
  if (branch) return { kind: 'branch', commit: branch }
  const tag = resolveRef(`refs/tags/${version}`)
  if (tag) return { kind: 'tag', commit: tag }
  const ref = remoteRefOf(args)
  const other = ['', 'refs/', 'refs/heads/', 'refs/tags/']
    .map((start) => resolveRef(start + ref))
    .find(Boolean)
  if (other) return { kind: 'commit', commit: other, isRef: true }
  if (/^[0-9a-f]{7,40}$/.test(version)) return { kind: 'commit', commit: named ?? version }
  throw new ModuleFailure(`the repository has no ${version}`)
}

/** Returns the remote's name for `version`, which differs if `refspec` maps a remote ref to it. */
export function remoteRefOf({ version, refspec, remote }: GitArgs): string {
  const [source = version, target = ''] = refspec?.replace(/^\+/, '').split(':') ?? []
  if (version === 'FETCH_HEAD') return source
  const short = (ref: string) =>
    ref.replace(/^(refs\/)?(heads\/|tags\/|remotes\/)?/, '').replace(`${remote}/`, '')
  const [name, [start = '', end]] = [short(version), short(target).split('*')]
  if (end === undefined) return name === start ? source : version
  const isMapped = name.startsWith(start) && name.endsWith(end)
  return isMapped ? source.replace('*', () => name.slice(start.length, name.length - end.length)) : version
}
