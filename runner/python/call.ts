import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { booleanOf } from '../expression/booleans.js'
import { PluginError } from '../expression/plugins.js'
import { type ApplyHost, type Completed, ModuleFailure } from '../modules/kit/module.js'
import type { RunStore } from '../modules/kit/run-store.js'
import { shellScript } from '../modules/kit/script.js'
import { persistentSuffix } from '../transport/session/leftovers.js'
import { actionProblem, formProblem } from './actions.js'
import { programPath } from './ansible.js'
import { toJson } from './json.js'
import type { PythonModule } from './modules.js'
import { type ModuleResult, readResult } from './result.js'

/** The options for calling a Python module. */
export interface CallOptions {
  readonly checkMode: boolean
  readonly diff: boolean
  readonly noLog: boolean
  /** The host's `ansible_python_interpreter`. */
  readonly interpreter: string | undefined
  /** True for the implicit `localhost`, where Ansible uses its own Python interpreter. */
  readonly isController: boolean
  readonly store: RunStore
  /** Receives the values of the arguments that the module declares `no_log`. */
  readonly hide: (secrets: readonly unknown[]) => void
}

const runScript = shellScript(
  'python-module',
  'apply',
  ['interpreter', 'candidates', 'program', 'archive', 'entry'],
  `set -f
for candidate in $candidates; do
  # Run each candidate, because a pyenv shim is in PATH even if its Python version is unavailable.
  [ -n "$interpreter" ] || ! "$candidate" -V </dev/null >/dev/null 2>&1 || interpreter=$candidate
done
if ! command -v "\${interpreter%% *}" >/dev/null 2>&1; then
  printf 'tsplay: no python'
  exit 0
fi
# shellcheck disable=SC2086 # may be several words: /usr/bin/env python3
$interpreter -c "$program" "$archive" "$entry"`,
)

interface PackedModule {
  /** A base64-encoded zip of the module and its imports. */
  readonly archive: string
  readonly entry: string
}

const createState = () => ({
  program: readFileSync(programPath('host.py'), 'utf8'),
  packed: new Map<string, PackedModule>(),
  /** The remote path of each uploaded archive, keyed by host, user and module. */
  sent: new Map<string, Promise<string>>(),
})

/** Runs a module. Its code is uploaded once per host and user, and removed on disconnect. @throws ModuleFailure, HostError */
export async function callModule(
  { python }: PythonModule,
  host: ApplyHost,
  args: Readonly<Record<string, unknown>>,
  options: CallOptions,
): Promise<ModuleResult> {
  const { ansible, name, path } = python
  const given = Object.keys(args).filter((key) => key !== 'remote_src' || booleanOf(args[key]))
  const problem =
    python.hasAction && (actionProblem(name, given) ?? (!options.isController && formProblem(name, args)))
  if (problem) throw new ModuleFailure(problem)
  const state = options.store.get(createState)
  const { installation, packed } = prepare(python, state.packed)
  const configured =
    options.interpreter ?? (options.isController ? ansible.interpreter : installation.interpreter)
  const interpreter = configured.startsWith('auto') ? '' : configured
  const values = {
    interpreter,
    candidates: installation.candidates.join(' '),
    program: state.program,
    entry: packed.entry,
  }
  const stdin = toJson({
    ANSIBLE_MODULE_ARGS: { ...args, ...internalArguments(name, installation.version, options) },
  })
  const key = JSON.stringify([host.name, host.user, path])
  const run = async (): Promise<Completed> => {
    const sent = state.sent.getOrInsertComputed(key, () => uploadArchive(host, packed))
    sent.catch(() => state.sent.delete(key))
    return host.run(runScript({ ...values, archive: await sent }, { stdin }))
  }
  let completed = await run()
  if (hasMarker(completed, 'no archive')) {
    state.sent.delete(key)
    completed = await run()
  }
  if (hasMarker(completed, 'no python'))
    throw new ModuleFailure(
      `${name} is a Python module, and ${host.name} has no ${interpreter || 'Python 3'}`,
      {},
      'install python3 in an earlier task (`package` needs no Python), or set ansible_python_interpreter',
    )
  return readResult(name, completed, options.hide)
}

const hasMarker = ({ stdout }: Completed, text: string): boolean =>
  stdout.equals(Buffer.from(`tsplay: ${text}`))

function prepare({ ansible, name, path }: PythonModule['python'], known: Map<string, PackedModule>) {
  try {
    const packed = known.getOrInsertComputed(path, () =>
      ansible.request<PackedModule>('pack_module', { name, path }),
    )
    return { packed, installation: ansible.installation }
  } catch (error) {
    if (!(error instanceof PluginError)) throw error
    throw new ModuleFailure(`Ansible cannot load ${name}: ${error.message}`, {}, error.hint)
  }
}

/** Uploads the archive as the user who runs the module. Only that user can read it. */
async function uploadArchive(host: ApplyHost, { archive }: PackedModule): Promise<string> {
  const path = `/tmp/.tsplay.${randomBytes(12).toString('hex')}${persistentSuffix}`
  await host.upload(Buffer.from(archive, 'base64'), path)
  return path
}

const internalArguments = (name: string, version: string, { checkMode, diff, noLog }: CallOptions) => ({
  _ansible_check_mode: checkMode,
  _ansible_diff: diff,
  _ansible_no_log: noLog,
  _ansible_module_name: name,
  _ansible_version: version,
  // The module creates its private temporary directory here. /tmp is used because a become user may have no home directory.
  _ansible_remote_tmp: '/tmp',
})
