import { hostOrders, strategies } from '../playbook/plays.js'

/** A fragment of a JSON Schema. Draft 7 is used because editors support it. */
export type Schema = { readonly [key: string]: unknown }

/** Matches a template, which is accepted in place of a value of any type. */
export const template: Schema = { type: 'string', pattern: '\\{\\{|\\{%|<%' }
export const orTemplate = (schema: Schema): Schema => ({
  anyOf: [schema, { $ref: '#/definitions/template' }],
})

const text = { type: ['string', 'number'] }
const boolean = orTemplate({
  enum: [true, false, 'yes', 'no', 'true', 'false', 'on', 'off', 'Yes', 'No', 'True', 'False'],
})
const number = orTemplate({ type: ['number', 'string'], pattern: '^\\d+(\\.\\d+)?%?$' })
const list = (items: Schema): Schema => ({ anyOf: [items, { type: 'array', items }, { type: 'null' }] })
const names = list(text)
const conditions = list({ type: ['string', 'boolean', 'number'] })
const mapping = orTemplate({ type: ['object', 'null'] })
const variables = { type: ['object', 'null', 'array'] }
const anything = {}
const tasks = { $ref: '#/definitions/tasks' }

/** The schema and description of each keyword. Keywords have the same meaning as in Ansible. */
export const keywordDocs: Readonly<Record<string, readonly [Schema, string]>> = {
  action: [anything, 'The module and its arguments, in an old notation.'],
  always: [tasks, 'Tasks that run at the end of the block, whether it failed or not.'],
  any_errors_fatal: [boolean, 'A failure on one host ends the play for all.'],
  args: [mapping, 'More arguments of the module.'],
  async: [number, 'Run the task in the background, for at most this many seconds.'],
  become: [boolean, 'Run as another user.'],
  become_method: [text, 'How to become that user: sudo, su or doas.'],
  become_user: [text, 'The user to become (root).'],
  block: [tasks, 'Tasks with common keywords, and optionally a rescue section.'],
  break_when: [conditions, 'End the loop after an item if this is true.'],
  changed_when: [conditions, 'Report the task as changed if this is true.'],
  check_mode: [boolean, 'Always or never run in check mode, with or without --check.'],
  connection: [text, 'ssh or local.'],
  delay: [number, 'Seconds between two attempts.'],
  delegate_facts: [boolean, 'Store facts for the host that the task is delegated to.'],
  delegate_to: [text, 'Run the task on this host instead.'],
  diff: [boolean, 'Show the differences in changed files.'],
  collections: [
    { type: ['array', 'string', 'null'] },
    'Collections to search for roles without a namespace.',
  ],
  environment: [{ type: ['object', 'array', 'string', 'null'] }, 'Environment variables of the task.'],
  extended: [boolean, 'Define ansible_loop, which has the position in the loop.'],
  extended_allitems: [boolean, 'Add all items to ansible_loop.'],
  fact_path: [text, 'Accepted, but has no effect.'],
  failed_when: [conditions, 'Report the task as failed if this is true.'],
  force_handlers: [boolean, 'Run notified handlers on failed hosts, too.'],
  gather_facts: [{ anyOf: [boolean, { const: 'smart' }] }, 'Gather facts before the first task.'],
  gather_subset: [names, 'Groups of facts to gather.'],
  gather_timeout: [number, 'Time limit for gathering facts, in seconds.'],
  handlers: [{ $ref: '#/definitions/handlers' }, 'Tasks that run once at the end if a change notified them.'],
  hosts: [names, 'Pattern of the hosts that the play runs on.'],
  ignore_errors: [boolean, 'Continue if the task fails.'],
  ignore_unreachable: [boolean, 'Continue with a host that was unreachable.'],
  import_playbook: [
    text,
    'Import the plays of another playbook; its path is relative to this one. tsplay/NAME.yaml is a shipped one.',
  ],
  index_var: [text, 'Variable for the index of the item, starting at 0.'],
  label: [anything, 'Text that the output shows for the item.'],
  listen: [names, 'More names by which tasks can notify the handler.'],
  local_action: [anything, 'The module and its arguments, run on the controller.'],
  loop: [{ type: ['array', 'string'] }, 'Run the task once for each of these items.'],
  loop_control: [
    { $ref: '#/definitions/loop_control' },
    'Options of the loop, such as the names of its variables.',
  ],
  loop_var: [text, 'Variable for the item (item).'],
  max_fail_percentage: [number, 'End the play if more than this percentage of its hosts has failed.'],
  module_defaults: [{ type: ['object', 'array', 'null'] }, 'Default arguments, by module.'],
  name: [{ type: ['string', 'number', 'null'] }, 'Name for the output.'],
  no_log: [boolean, 'Hide the arguments and results of the task.'],
  notify: [names, 'Handlers to run at the end of the play if the task changes something.'],
  order: [orTemplate({ enum: [...hostOrders] }), 'Order of the hosts.'],
  pause: [number, 'Seconds between two items.'],
  poll: [number, 'Seconds between two checks of an async task; 0: do not wait.'],
  port: [number, 'SSH port.'],
  post_tasks: [tasks, 'Tasks that run after the roles and the tasks.'],
  pre_tasks: [tasks, 'Tasks that run before the roles.'],
  register: [text, 'Variable for the result.'],
  remote_user: [text, 'User to log in as.'],
  rescue: [tasks, 'Tasks that run if a task of the block fails.'],
  retries: [number, 'Number of retries, with `until` (3).'],
  role: [text, 'Name of the role.'],
  roles: [{ $ref: '#/definitions/roles' }, 'Roles to run, in this order.'],
  run_once: [boolean, 'Run on the first host of the batch only.'],
  serial: [
    { anyOf: [list(number), { type: 'array', items: { type: 'array', items: text } }] },
    'Hosts in a batch: a number, a percentage, or a list of them. Or a list of hosts for each batch.',
  ],
  strategy: [
    orTemplate({ enum: strategies.flatMap((name) => [name, `ansible.builtin.${name}`]) }),
    'Whether hosts wait for each other after each task.',
  ],
  tags: [names, 'Tags for --tags and --skip-tags.'],
  tasks: [tasks, 'What the play does.'],
  throttle: [number, 'Number of hosts that run the task at the same time.'],
  timeout: [number, 'Time limit of the task, in seconds.'],
  until: [conditions, 'Repeat the task until this is true.'],
  vars: [variables, 'Variables.'],
  vars_files: [{ type: ['array', 'string', 'null'] }, 'Files with variables.'],
  vars_prompt: [
    { type: ['array', 'null'], items: { type: 'object', required: ['name'] } },
    'Variables to ask for before the run; with `deferred: true`, when the play starts.',
  ],
  when: [conditions, 'Run only if this is true.'],
}

const loops = { type: ['array', 'string', 'object'] }

/** Returns the schema of a keyword, with its description. */
export function keywordSchema(name: string): Schema {
  const [schema, description]: readonly [Schema, string] = keywordDocs[name] ?? [
    loops,
    `Loop over what Ansible's lookup ${name.slice(5)} returns.`,
  ]
  return { description, ...(schema.$ref === undefined ? schema : { allOf: [schema] }) }
}
