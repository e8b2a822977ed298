import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, name, path, text, umask } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import { expandPath } from './lib/fragments.js'
import { type GitChanges, type GitState, planGit, readGit, remoteRefOf, targetOf } from './lib/git.js'

/** A revision. Rejects options, ranges and characters that git forbids in branch and tag names. */
const revision = name.refine(
  (v) => /^[^-\s~^:?*[\\][^\s~^:?*[\\]*$/.test(v) && !v.includes('..'),
  'is not a branch, tag or commit',
)

const args = z
  .strictObject({
    repo: name
      .refine((v) => !v.startsWith('-'), 'must be the address of a repository')
      .describe('URL or path of the repository.'),
    dest: path.refine((v) => v !== '/', 'must not be /').describe('Directory for the clone.'),
    version: revision
      .default('HEAD')
      .describe(
        'Branch, tag or commit to check out. `HEAD`: the default branch of the repository; in Jinja, the branch that an existing clone is on.',
      ),
    remote: name
      .refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.-]*$/.test(v), 'is not the name of a remote')
      .default('origin')
      .describe('Name of the remote.'),
    refspec: name
      .refine((v) => !v.startsWith('-'), 'is not a refspec')
      .optional()
      .describe('Additional refspec to fetch, for commits that are on no branch.'),
    clone: bool
      .default(true)
      .describe('Clone the repository if it does not exist. Otherwise `after` is its commit of `version`.'),
    update: bool.default(true).describe('Fetch new commits if the clone exists.'),
    force: bool.default(false).describe('Discard local changes. Otherwise the task fails if there are any.'),
    depth: int
      .refine((v) => v > 0, 'must be positive')
      .optional()
      .describe('Number of commits to fetch.'),
    single_branch: bool.default(false).describe('Fetch only the branch of `version`.'),
    bare: bool.default(false).describe('Create a bare repository.'),
    recursive: bool.default(true).describe('Also clone and update submodules.'),
    key_file: path.optional().describe('Private SSH key on the host.'),
    ssh_opts: text
      .refine((v) => v === '' || isCommand(v), 'must be words')
      .optional()
      .describe('Options for ssh.'),
    accept_hostkey: bool.default(false).describe('Accept any SSH host key. Use `accept_newhostkey` instead.'),
    accept_newhostkey: bool
      .default(false)
      .describe('Accept the SSH host key of a server that is not known yet.'),
    umask: umask.optional().describe('umask for new files.'),
    verify_commit: bool.default(false).describe('Verify the GPG signature of the commit or tag.'),
    reference: name
      .optional()
      .describe('Repository on the host from which a new clone takes objects, if it exists.'),
  })
  .superRefine((value, context) => {
    if (value.accept_hostkey && value.accept_newhostkey)
      context.addIssue({
        code: 'custom',
        message: 'cannot be used together with accept_hostkey',
        path: ['accept_newhostkey'],
      })
  })

type Args = z.output<typeof args>

const requireGit = `${expandPath}fs_expand "$dest"
dest=\${fs_path%/}
LC_ALL=C
GIT_TERMINAL_PROMPT=0
export LC_ALL GIT_TERMINAL_PROMPT
GIT_SSH_COMMAND="\${GIT_SSH_COMMAND:-ssh} $ssh"
export GIT_SSH_COMMAND
`

// Without --no-optional-locks, `git status` would write to the index.
const probeScript = shellScript(
  'probe-git',
  'probe',
  ['ssh', 'repo', 'dest', 'version', 'ref', 'remote', 'bare', 'recursive', 'asks', 'update', 'stays'],
  `${requireGit}command -v git >/dev/null 2>&1 || { echo 'no git'; exit 0; }
ask() { git --no-optional-locks -C "$dest" "$@"; }
if [ "$bare" = yes ]; then config=$dest/config; else config=$dest/.git; fi
followed=''
if [ -e "$config" ]; then
  [ "$update" = yes ] || asks=no
  ask rev-parse --git-dir >/dev/null || exit 1
  echo "head $(ask rev-parse -q --verify HEAD)"
  echo "named $(ask rev-parse -q --verify "$version^{commit}")"
  echo "url $(ask config --get "remote.$remote.url")"
  if [ "$bare" != yes ]; then
    branch=$(ask symbolic-ref -q HEAD)
    echo "branch \${branch#refs/heads/}"
    if [ "$stays" = yes ]; then
      followed=\${branch:-$(ask symbolic-ref -q "refs/remotes/$remote/HEAD")}
      followed=\${followed#refs/heads/}
      followed=\${followed#"refs/remotes/$remote/"}
      echo "followed $followed"
    fi
    ask status --porcelain --untracked-files=no | sed 's/^/changed /'
    if [ "$recursive" = yes ] && [ -e "$dest/.gitmodules" ]; then ask submodule status --recursive | sed -n 's/^[-+U]/submodule /p'; fi
  fi
elif [ -e "$dest" ] && [ -n "$(ls -A -- "$dest")" ]; then
  echo taken
fi
[ "$asks" = yes ] || exit 0
refs=$(git ls-remote -- "$repo" "$version" "$version^{}" "$ref" "$ref^{}" "\${followed:-$version}") || exit 1
printf '%s\\n' "$refs" | sed 's/^/ref /'`,
)

const applyScript = shellScript(
  'apply-git',
  'apply',
  [
    'ssh',
    'repo',
    'dest',
    'version',
    'remote',
    'refspec',
    'options',
    'fetch',
    'kind',
    'step',
    'bare',
    'recursive',
    'umask',
    'verify',
  ],
  `${requireGit}[ -z "$umask" ] || umask "$umask"
check_out() {
  case $kind in
    head)
      # The default branch may have changed since the clone was made.
      if [ "$step" = fetch ]; then git remote set-head "$remote" --auto >/dev/null 2>&1; fi
      head=$(git symbolic-ref -q --short "refs/remotes/$remote/HEAD") || {
        git remote set-head "$remote" --auto >/dev/null && head=$(git symbolic-ref --short "refs/remotes/$remote/HEAD") || return 1
      }
      head=\${head#"$remote"/}
      git checkout -q --force "$head" -- && git reset -q --hard "$remote/$head"
      ;;
    branch)
      if git show-ref -q --verify "refs/heads/$version"; then
        git checkout -q --force "$version" -- && git reset -q --hard "$remote/$version"
      else
        git checkout -q --force --track -b "$version" "$remote/$version"
      fi
      ;;
    *) git checkout -q --force --detach "$version" -- ;;
  esac
}
finish() {
  if [ "$verify" = yes ]; then
    # Verify the signature of the requested commit before checking it out.
    case $kind:$bare in
      tag:*) git verify-tag "$version" || git verify-commit "$version" ;;
      head:no) git remote set-head "$remote" --auto >/dev/null && git verify-commit "refs/remotes/$remote/HEAD" ;;
      branch:no) git verify-commit "refs/remotes/$remote/$version" ;;
      *) git verify-commit "$version" ;;
    esac || { echo "$version has no valid signature"; return 1; }
  fi
  [ "$bare" != yes ] || return 0
  check_out || return 1
  if [ "$recursive" = yes ] && [ -e .gitmodules ]; then
    git submodule -q sync --recursive && git submodule -q update --init --recursive --force || return 1
  fi
}
# shellcheck disable=SC2120 # the arguments come from $options and $fetch
work() {
  eval "set -- $options"
  if [ "$step" = clone ]; then
    # Clone to a temporary path if possible, so that an interrupted clone is not mistaken for a complete one.
    temp=$dest
    [ -e "$dest" ] || temp=$dest.tsplay
    [ "$temp" = "$dest" ] || rm -rf -- "$temp"
    mkdir -p -- "\${dest%/*}/" && git clone -q --origin "$remote" "$@" -- "$repo" "$temp" || return 1
    cd -- "$temp" || return 1
  else
    cd -- "$dest" || return 1
    git config "remote.$remote.url" "$repo" || return 1
  fi
  if [ "$kind" = branch ] && [ "$bare" != yes ] && ! git show-ref -q --verify "refs/remotes/$remote/$version"; then
    git remote set-branches --add "$remote" "$version" || return 1
  fi
  eval "set -- $fetch"
  if [ "$step" = fetch ] || [ -n "$refspec" ]; then
    if [ "$bare" = yes ]; then git fetch -q --force --tags "$@" "$remote" '+refs/heads/*:refs/heads/*' || return 1
    else git fetch -q --force --tags "$@" "$remote" || return 1
    fi
    [ -z "$refspec" ] || git fetch -q --force "$@" "$remote" "$refspec" || return 1
  elif [ "$kind" = branch ] && [ "$bare" != yes ]; then
    git fetch -q "$@" "$remote" || return 1
  fi
  if [ "$kind" = commit ] && ! git cat-file -e "$version^{commit}" 2>/dev/null; then
    # Servers do not resolve abbreviated commit hashes, so fall back to fetching the whole history.
    git fetch -q "$@" "$remote" "$version" || git fetch -q --depth=2147483647 "$remote" "+refs/heads/*:refs/remotes/$remote/*" || return 1
  fi
  finish || return 1
  [ "$step" != clone ] || [ "$temp" = "$dest" ] || mv -- "$temp" "$dest"
}
# shellcheck disable=SC2119
work >&2 || exit 1
git -C "$dest" rev-parse HEAD`,
)

/** Returns the options that are appended to git's SSH command. */
function sshCommand({ key_file, ssh_opts, accept_hostkey, accept_newhostkey }: Args): string {
  const options = [
    ...(ssh_opts ? splitShellWords(ssh_opts) : []),
    ...(key_file === undefined ? [] : ['-i', key_file, '-o', 'IdentitiesOnly=yes']),
    ...(accept_hostkey ? ['-o', 'StrictHostKeyChecking=no'] : []),
    ...(accept_newhostkey ? ['-o', 'StrictHostKeyChecking=accept-new'] : []),
  ]
  return joinWords(['-o', 'BatchMode=yes', ...options])
}

/** Converts a local path to a file:// URL, because git ignores `--depth` for plain paths. */
const addressOf = ({ repo }: Args) => (repo.startsWith('/') ? `file://${repo}` : repo)

const isCommit = (version: string) => /^[0-9a-f]{40}$/.test(version)

/** Clones and updates git repositories. */
export const git = defineModule({
  name: 'git',
  doc: {
    summary: 'Clone and update git repositories',
    description: 'The host needs git. Check mode asks the repository for its newest commit.',
    examples: [
      '- name: Clone the manifests\n  git: { repo: https://git.example/manifests.git, dest: /opt/manifests, version: v1.2 }',
      '- name: Clone with a deploy key\n  git:\n    repo: git@git.example:ops/site.git\n    dest: /opt/site\n    key_file: /root/.ssh/deploy\n    accept_newhostkey: true',
    ],
  },
  args,
  aliases: { name: 'repo' },
  prepare: async (args) =>
    args.version.startsWith(`${args.remote}/`)
      ? { ...args, version: args.version.slice(args.remote.length + 1) }
      : args,
  async probe(host, args: Args): Promise<GitState> {
    const { dest, version, remote, update, bare, recursive } = args
    const values = {
      ...{ repo: addressOf(args), dest, version, remote, ssh: sshCommand(args) },
      ...{ bare: yesNo(bare), recursive: yesNo(recursive), asks: yesNo(!isCommit(version)) },
      ...{
        update: yesNo(update),
        ref: remoteRefOf(args),
        stays: yesNo(version === 'HEAD' && isAnsibleTask(args)),
      },
    }
    return readGit(outputText((await host.query(probeScript(values))).stdout))
  },
  diff: (args, state): Change<GitChanges> | undefined =>
    planGit({ ...args, repo: addressOf(args), version: state.followed ?? args.version }, state),
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure('git is not installed on this host')
    const { dest, remote, refspec = '', umask = '' } = args
    const version = data.version
    const repo = addressOf(args)
    const isBranchOrTag = data.kind === 'branch' || data.kind === 'tag'
    // Ansible's clone of a tag also has the default branch.
    const startsOnDefault = data.kind === 'tag' && isAnsibleTask(args) && !args.depth && !args.single_branch
    const depth = args.depth === undefined ? [] : ['--depth', `${args.depth}`]
    const values = {
      ...{ repo, dest, version, remote, refspec, umask, ssh: sshCommand(args) },
      ...{ kind: data.kind, step: data.step },
      options: joinWords([
        ...(args.bare ? ['--bare'] : []),
        ...depth,
        ...(args.reference === undefined ? [] : [`--reference-if-able=${args.reference}`, '--dissociate']),
        ...(args.single_branch ? ['--single-branch'] : []),
        ...(isBranchOrTag && !startsOnDefault ? ['--branch', version] : []),
      ]),
      fetch: joinWords([...depth, ...(args.bare ? ['--update-head-ok'] : [])]),
      ...{ bare: yesNo(args.bare), recursive: yesNo(args.recursive), verify: yesNo(args.verify_commit) },
    }
    const script = { ...applyScript(values), timeoutMs: 60 * 60_000 }
    const { stdout } = await mustRun(host, script, `${data.step} ${repo}`)
    return { after: outputText(stdout) }
  },
  result(args, state) {
    // Report the remote's commit for `version` in Ansible's check mode, and with `clone: false` and no clone.
    const isPredicted = isAnsibleTask(args) && (!state.exists || args.update)
    const asksRemote = state.git && (isPredicted || (!state.exists && !args.clone))
    const after = asksRemote
      ? targetOf({ ...args, version: state.followed ?? args.version }, state).commit
      : state.head
    return { before: state.head ?? null, after: after ?? null, remote_url_changed: false }
  },
})
