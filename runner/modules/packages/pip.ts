import { z } from 'zod'
import { creation, presence } from '../../changes.js'
import { enterChdir } from '../commands/creates-removes.js'
import { type Change, defineModule, ModuleFailure, Unpredictable } from '../kit/module.js'
import { outputFields, outputText } from '../kit/outcome.js'
import { bool, name, path, text, textList, umask } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import { type PipState, probeMode, readPip, requirementsOf } from './lib/pip.js'

const args = z
  .strictObject({
    name: textList
      .refine(
        (list) => list.every((one) => one !== '' && !/^-|[\n\r]/.test(one)),
        'must be packages, with versions if needed',
      )
      .optional()
      .describe('Packages, such as `requests` or `requests>=2,<3`; also paths and URLs.'),
    version: name
      .refine((v) => !v.startsWith('-'), 'is not a version')
      .optional()
      .describe('Version, if `name` is a single package.'),
    requirements: path
      .or(name.refine((v) => !v.startsWith('-'), 'is not a file name'))
      .optional()
      .describe('Requirements file on the host.'),
    state: z
      .enum(['present', 'absent', 'latest', 'forcereinstall'])
      .default('present')
      .describe('`latest` also upgrades packages. `forcereinstall` reinstalls them in every run.'),
    virtualenv: path
      .or(name.refine((v) => !v.startsWith('-'), 'is not a directory name'))
      .optional()
      .describe('Virtual environment to install to. It is created if it does not exist.'),
    virtualenv_command: name
      .refine(isCommand, 'must be words')
      .default('virtualenv')
      .describe(
        'Command that creates the virtual environment. Without `virtualenv` on the host: `python3 -m venv`.',
      ),
    virtualenv_python: name.optional().describe('Python of the virtual environment.'),
    virtualenv_site_packages: bool
      .default(false)
      .describe('Let the virtual environment use the packages of the system.'),
    executable: name
      .refine((v) => /^[^\s-]\S*$/.test(v), 'must be a program')
      .optional()
      .describe('Name or path of pip, such as `pip3.11`. Default: the pip of `python3`.'),
    extra_args: text
      .refine((v) => v.trim() === '' || isCommand(v), 'must be words')
      .default('')
      .describe('Additional options for pip.'),
    editable: bool.default(false).describe('Install in editable mode.'),
    chdir: path.optional().describe('Directory to run pip in.'),
    umask: umask.optional().describe('umask for new files.'),
    break_system_packages: bool
      .default(false)
      .describe('Allow changes to the Python of the distribution (PEP 668).'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.name === undefined && value.requirements === undefined)
      issue('is required, or requirements', 'name')
    if (value.name !== undefined && value.requirements !== undefined)
      issue('cannot be used together with name', 'requirements')
    if (value.executable !== undefined && value.virtualenv !== undefined)
      issue('cannot be used together with virtualenv', 'executable')
    if (value.version !== undefined && value.state === 'latest')
      issue('cannot be used together with state: latest', 'version')
    if (value.version !== undefined && value.name && requirementsOf(value.name).length > 1)
      issue('can only be used with one package: write the versions in name', 'version')
  })

type Args = z.output<typeof args>

const findPip = `${enterChdir}fs_expand "$venv"
venv=$fs_path
LC_ALL=C.UTF-8
PIP_DISABLE_PIP_VERSION_CHECK=1
PIP_NO_INPUT=1
PIP_QUIET=0
export LC_ALL PIP_QUIET PIP_DISABLE_PIP_VERSION_CHECK PIP_NO_INPUT
[ -z "$breaks" ] || export PIP_BREAK_SYSTEM_PACKAGES=1
chdir=\${chdir:-/tmp}
enter_chdir || exit 1
find_pip() {
  if [ -n "$venv" ]; then
    PATH=$venv/bin:$PATH
    pip=$venv/bin/pip3
    [ -x "$pip" ] || pip=$venv/bin/pip
    [ -x "$pip" ] || return 1
  elif [ -n "$executable" ]; then
    pip=$(command -v "$executable") || return 1
  elif command -v python3 >/dev/null 2>&1 && python3 -c 'import pip' 2>/dev/null; then
    pip=''
  else
    pip=$(command -v pip3) || return 1
  fi
}
run_pip() { if [ -n "$pip" ]; then "$pip" "$@"; else python3 -m pip "$@"; fi; }
`

const pipVars = ['chdir', 'venv', 'executable', 'breaks'] as const

// Uses a dry run if only pip can determine what would change. pip supports --dry-run since version 22.2.
const probeScript = shellScript(
  'probe-pip',
  'probe',
  [...pipVars, 'words'],
  `${findPip}find_pip || { echo 'no pip'; exit 0; }
run_pip list --format=freeze || run_pip freeze || exit 1
[ -n "$words" ] || exit 0
eval "set -- $words"
run_pip install --help | grep -q -e --dry-run || { echo 'would not tell'; exit 0; }
cmd_output=$(run_pip install --dry-run "$@" 2>&1) || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
printf '%s\\n' "$cmd_output" | sed -n 's/^Would install /would install /p'`,
)

// If the virtual environment does not exist yet, the system pip is used, because it queries the same index.
const missingScript = shellScript(
  'missing-pip',
  'probe',
  [...pipVars, 'words'],
  `${findPip}find_pip || {
  venv=''
  export PIP_BREAK_SYSTEM_PACKAGES=1
  find_pip || { echo untold; exit 0; }
}
eval "set -- $words"
run_pip install --help | grep -q -e --dry-run || { echo untold; exit 0; }
run_pip install --dry-run --no-deps --ignore-installed "$@" 2>&1 | grep -i '^error:'
exit 0`,
)

const applyScript = shellScript(
  'apply-pip',
  'apply',
  [...pipVars, 'create', 'python', 'site', 'umask', 'words'],
  `[ -z "$umask" ] || umask "$umask"
${findPip}if [ -n "$venv" ] && [ ! -e "$venv/bin/activate" ]; then
  eval "set -- $create"
  if [ "$*" = virtualenv ] && ! command -v virtualenv >/dev/null 2>&1; then
    set -- "\${python:-python3}" -m venv
    python=''
  fi
  [ "$site" != yes ] || set -- "$@" --system-site-packages
  [ -z "$python" ] || set -- "$@" "-p$python"
  "$@" "$venv" >&2 || exit 1
fi
find_pip || { echo 'pip is not installed on this host' >&2; exit 1; }
eval "set -- $words"
run_pip "$@"`,
)

const valuesOf = ({ chdir = '', virtualenv = '', executable = '', break_system_packages }: Args) => ({
  chdir,
  venv: virtualenv,
  executable,
  breaks: break_system_packages ? 'yes' : '',
})

/** Returns the pip arguments that name the packages to install. */
function requirementArgs(args: Args): string[] {
  if (args.requirements !== undefined) return ['-r', args.requirements]
  const names = requirementsOf(args.name!).map(({ text }) => text)
  const version =
    args.version === undefined ? '' : /^\d/.test(args.version) ? `==${args.version}` : args.version
  return names.flatMap((one) => [...(args.editable ? ['-e'] : []), `${one}${version}`])
}

const optionsOf = ({ state, extra_args }: Args): string[] => [
  ...(state === 'latest' || state === 'forcereinstall' ? ['-U'] : []),
  ...(state === 'forcereinstall' ? ['--force-reinstall'] : []),
  // Drop the quiet options, because changes are detected from pip's output.
  ...splitShellWords(extra_args)
    .map((word) => (/^-[qvUI]+$/.test(word) ? word.replaceAll('q', '') : word))
    .filter((word) => word !== '-' && word !== '--quiet'),
]

/** Manages Python packages. */
export const pip = defineModule({
  name: 'pip',
  doc: {
    summary: 'Manage Python packages with pip',
    description:
      'Packages of the distribution (`python3-…`) are often the better choice: newer systems refuse changes by pip outside ' +
      'of a virtual environment.',
    examples: [
      '- name: Install a package in a virtual environment\n  pip: { name: "kubernetes>=30", virtualenv: /opt/tools }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<PipState> {
    const mode = probeMode({ ...args, names: requirementArgs(args) })
    const words = mode === 'ask' ? joinWords([...optionsOf(args), ...requirementArgs(args)]) : ''
    return readPip(outputText((await host.query(probeScript({ ...valuesOf(args), words }))).stdout))
  },
  diff(args, state): Change<readonly string[]> | undefined {
    const subjects = requirementArgs(args)
    const toChange = state.packagesToChange({ ...args, names: subjects })
    if (toChange.length === 0) return undefined
    const verb = args.state === 'absent' ? 'remove' : 'install'
    const words =
      args.state === 'absent'
        ? [
            'uninstall',
            '-y',
            ...uninstallOptions(args),
            ...(args.requirements === undefined ? toChange : subjects),
          ]
        : ['install', ...optionsOf(args), ...subjects]
    return {
      summary: [
        ...(state.pip || args.virtualenv === undefined
          ? []
          : [creation(`the virtual environment ${args.virtualenv}`)]),
        ...toChange.map((one) => presence(args.state !== 'absent', one, verb)),
      ],
      ...(state.pip || args.virtualenv !== undefined ? {} : { requires: ['command:pip3'] }),
      provides: ['*'],
      data: words,
    }
  },
  async findMissing(host, args, { data, requires }) {
    // If the probe did a dry run, it has already reported any missing package.
    const usesDryRun = probeMode({ ...args, names: requirementArgs(args) }) === 'ask'
    if (requires?.length || data[0] !== 'install' || usesDryRun) return []
    const words = joinWords([...splitShellWords(args.extra_args), ...requirementArgs(args)])
    const output = outputText((await host.query(missingScript({ ...valuesOf(args), words }))).stdout)
    if (output === 'untold') throw new Unpredictable('the pip of this host cannot tell what it would install')
    if (output !== '') throw new ModuleFailure(output)
    return []
  },
  async apply(host, args, { data }) {
    const values = {
      ...valuesOf(args),
      create: joinWords(splitShellWords(args.virtualenv_command)),
      python: args.virtualenv_python ?? '',
      site: args.virtualenv_site_packages ? 'yes' : 'no',
      umask: args.umask ?? '',
      words: joinWords(data),
    }
    const fields = outputFields(await host.run({ ...applyScript(values), timeoutMs: 60 * 60_000 }))
    if (fields.rc !== 0) {
      const reason = fields.stderr_lines
        .filter((line) => /error/i.test(line))
        .slice(0, 5)
        .join('\n')
      throw new ModuleFailure(`pip ${data[0]} failed: ${reason || fields.stderr || fields.stdout}`, fields)
    }
    return {
      ...fields,
      changed: /Successfully (un)?installed/.test(fields.stdout),
    }
  },
  result: (args) => ({
    name: args.name ?? null,
    version: args.version ?? null,
    virtualenv: args.virtualenv ?? null,
  }),
})

/** Returns the options that `pip uninstall` accepts. Tasks often use the same `extra_args` for installing and removing. */
const uninstallOptions = (args: Args): string[] =>
  optionsOf(args).filter((word) =>
    /^--(break-system-packages|isolated|require-virtualenv|root-user-action=.*)$/.test(word),
  )
