/** The places where keywords can appear. */
export type KeywordContext =
  'play' | 'import_playbook' | 'apply' | 'block' | 'task' | 'handler' | 'role' | 'loop_control'

/** Keywords that all children inherit, with the innermost value winning (Ansible's "Base" attributes). */
export const inheritable = [
  'any_errors_fatal',
  'become',
  'become_method',
  'become_user',
  'check_mode',
  'connection',
  'diff',
  'ignore_errors',
  'ignore_unreachable',
  'no_log',
  'port',
  'remote_user',
  'run_once',
  'throttle',
  'timeout',
] as const

const commonKeywords = [
  ...inheritable,
  'collections',
  'module_defaults',
  'name',
  'vars',
  'environment',
  'tags',
]
const taskLikeKeywords = [...commonKeywords, 'when', 'delegate_to', 'delegate_facts']
const task = [
  ...taskLikeKeywords,
  'action',
  'args',
  'async',
  'changed_when',
  'delay',
  'failed_when',
  'local_action',
  'loop',
  'loop_control',
  'notify',
  'poll',
  'register',
  'retries',
  'until',
  'with_dict',
  'with_fileglob',
  'with_first_found',
  'with_flattened',
  'with_indexed_items',
  'with_items',
  'with_list',
  'with_nested',
  'with_sequence',
  'with_subelements',
  'with_together',
]

/** The supported keywords for each place, as listed by `tsplay doc keywords`. */
export const supported: Readonly<Record<KeywordContext, ReadonlySet<string>>> = {
  play: new Set([
    ...commonKeywords,
    'fact_path',
    'force_handlers',
    'gather_facts',
    'gather_subset',
    'gather_timeout',
    'handlers',
    'hosts',
    'max_fail_percentage',
    'order',
    'post_tasks',
    'pre_tasks',
    'roles',
    'serial',
    'strategy',
    'tasks',
    'vars_files',
    'vars_prompt',
  ]),
  import_playbook: new Set(['import_playbook', 'name', 'tags', 'vars', 'when']),
  apply: new Set([...taskLikeKeywords, 'notify']),
  block: new Set([...taskLikeKeywords, 'block', 'rescue', 'always', 'notify']),
  task: new Set(task),
  handler: new Set([...task, 'listen']),
  role: new Set([...taskLikeKeywords, 'role']),
  loop_control: new Set([
    'break_when',
    'extended',
    'extended_allitems',
    'index_var',
    'label',
    'loop_var',
    'pause',
  ]),
}

const registerHint = 'read it in a task and register its output'

/** Unsupported Ansible keywords, each with a hint that gives the reason or an alternative. */
export const unsupportedKeywords: ReadonlyMap<string, string> = new Map(
  Object.entries({
    become_exe: 'not supported: put the program of the become method into the PATH of the host',
    become_flags: 'not supported: configure sudo in sudoers',
    debugger: 'not supported: use --step to confirm each task, or --start-at-task',
    validate_argspec: 'not supported: check the variables in a task with validate_argument_spec',
    with_config: 'not supported: use a variable',
    with_csvfile: `put the list into a file of variables, and name it in vars_files`,
    with_env: "use an expression: loop: <%= [env('NAME')] %>",
    with_file: `not supported: ${registerHint} (command with delegate_to: localhost)`,
    with_ini: 'write a file of variables, and name it in vars_files',
    with_inventory_hostnames: 'use an expression: loop: <%= groups.NAME %>',
    with_lines: `${registerHint}: loop: <%= result.stdout_lines %>`,
    with_password: 'ask for it with vars_prompt, or keep it in a file of variables',
    with_pipe: `${registerHint}: loop: <%= result.stdout_lines %>`,
    with_random_choice: 'not supported: with a random choice, a second run would make changes',
    with_template: 'render it with the module template',
    with_unvault: 'not supported: vars_files, copy and template decrypt files themselves',
    with_url: 'fetch it with the module uri, and register its output',
    with_varnames: 'use an expression: loop: <%= Object.keys(vars) %>',
    with_vars: 'use an expression: loop: <%= [vars.NAME] %>',
  }),
)

/** Whether the key is a loop keyword. */
export function isLoop(key: string): boolean {
  return key === 'loop' || key.startsWith('with_')
}
