/** The documentation of a code, which `tsplay explain CODE` prints. A test runs each example. */
export interface CodeDoc {
  /** The problem, in one or two sentences. */
  readonly meaning: string
  readonly solution: string
  /** Example files that trigger the problem, by name. `site.yaml` is run with `inventory.yaml`. */
  readonly files: Readonly<Record<string, string>>
  /** The command-line options of the example. */
  readonly options?: string
  /** The first line that tsplay prints for the example. */
  readonly prints: string
}

/** The codes of errors and warnings in files and options. Programs depend on them, so do not rename them. */
export const diagnosticCodes = {
  yaml: {
    meaning: 'The file is not valid YAML, so nothing in it can be read.',
    solution:
      'Look at the marked line and the one before it: usual causes are a missing bracket or quote, a tab, wrong indentation, and a `:` or `#` in text without quotes.',
    files: { 'site.yaml': '- hosts: all\n  tasks: [{ ping: }\n' },
    prints:
      'site.yaml:3:1: error: Flow sequence in block collection must be sufficiently indented and end with a ] [yaml]',
  },
  'yaml-trap': {
    meaning: 'YAML reads a value differently from how it looks, for example 1.10 as the number 1.1.',
    solution: 'Quote the value if you mean the text. Otherwise write it as it is read.',
    files: {
      'site.yaml':
        '- hosts: all\n  vars: { version: 1.10 }\n  tasks:\n    - debug: { msg: <%= version %> }\n',
    },
    prints: 'site.yaml:2:20: warning: 1.10 is read as the number 1.1 [yaml-trap]',
  },
  'duplicate-key': {
    meaning:
      'An inventory or a file of variables has a key twice in the same mapping. The last value is used, as in Ansible. A command that configures a cluster refuses that.',
    solution: 'Remove one of the two. The hint names the place of the first.',
    files: { 'inventory.yaml': 'all:\n  hosts:\n    web: { port: 80, port: 81 }\n' },
    prints: 'inventory.yaml:3:22: warning: the key "port" occurs twice in this mapping [duplicate-key]',
  },
  structure: {
    meaning:
      'A part of a file does not have the form that it needs: something is missing, is there twice, or is text where a list is expected.',
    solution:
      'The message says what is expected at this place. `tsplay doc keywords` describes each keyword.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - ping:\n      debug: { msg: a }\n' },
    prints: "site.yaml:4:7: error: a task has one module, this one has two: 'ping' and 'debug' [structure]",
  },
  'unknown-key': {
    meaning: 'A play, block or other mapping has a key that tsplay does not know.',
    solution:
      'Correct the name, or move the key to the place where it belongs. `tsplay doc keywords` lists them.',
    files: { 'site.yaml': '- hosts: all\n  task:\n    - ping:\n' },
    prints: "site.yaml:2:3: error: unknown key 'task' in a play [unknown-key]",
  },
  'unsupported-key': {
    meaning: 'Ansible has this keyword, or this combination of keywords, and tsplay does not.',
    solution:
      'The hint names a replacement, if there is one. See also [what is missing](come-from-ansible.md#what-is-missing).',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - ping:\n      debugger: always\n' },
    prints:
      "site.yaml:4:7: error: 'debugger' is a keyword of Ansible's that tsplay does not support [unsupported-key]",
  },
  'unknown-module': {
    meaning: 'A key of a task is neither a keyword nor the name of a module.',
    solution:
      '`tsplay doc` lists all [modules](modules.md). Your own belong in the directory `library` beside the playbook. Those of Ansible run [through Python](python.md) if it is installed.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - coppy: { src: a, dest: /b }\n' },
    prints: "site.yaml:3:7: error: 'coppy' is neither a keyword nor a module [unknown-module]",
  },
  'unknown-argument': {
    meaning: 'The module has no argument with this name.',
    solution: '`tsplay doc MODULE` lists the arguments of a module.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - copy: { content: a, destt: /b }\n' },
    prints: "site.yaml:3:27: error: 'copy' has no argument 'destt' [unknown-argument]",
  },
  'bad-argument': {
    meaning:
      'An argument of a module or role is missing, has a value that is not allowed, or cannot be combined with another one.',
    solution: '`tsplay doc MODULE` shows the type and the allowed values of each argument.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - copy: { content: a }\n' },
    prints: "site.yaml:3:7: error: 'copy' needs the argument 'dest' [bad-argument]",
  },
  'missing-file': {
    meaning: 'A playbook, inventory or other file does not exist, or cannot be read.',
    solution:
      'Compare the path in the message with the directory. Relative paths of a task start at the role or playbook that contains it.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - import_tasks: install.yaml\n' },
    prints: 'site.yaml:3:21: error: the file of tasks does not exist: install.yaml [missing-file]',
  },
  'missing-role': {
    meaning: 'No directory of roles contains a role with this name.',
    solution:
      'The message lists the directories that were searched: `roles` beside the playbook, the `roles_path` of ansible.cfg, and the roles of tsplay. Install roles of Ansible Galaxy with `ansible-galaxy`.',
    files: { 'site.yaml': '- hosts: all\n  roles: [webserver]\n' },
    prints: "site.yaml:2:11: error: no role 'webserver' in … [missing-role]",
  },
  'role-copy': {
    meaning:
      'The project has a copy of a shipped role or playbook, and its `tsplay_version` is missing or is that of another version.',
    solution:
      'Replace the copy with [variables, hooks or an import](role-code.md#customise-the-shipped-playbooks). Or copy the shipped files again, and repeat your changes. If a role only has the same name, rename it.',
    files: {
      'site.yaml': '- hosts: all\n  roles: [container_runtime]\n',
      'roles/firewall/meta/main.yaml': 'tsplay_version: 0.0.1\n',
    },
    prints:
      'error: roles/firewall replaces the shipped role firewall, and is from 0.0.1. This is tsplay … [role-copy]',
  },
  'missing-handler': {
    meaning: 'A task notifies a handler that the play does not have.',
    solution: 'Correct the name, or add the handler to `handlers` of the play or role.',
    files: {
      'site.yaml':
        '- hosts: all\n  tasks:\n    - copy: { content: a, dest: /b }\n      notify: restart web\n',
    },
    prints: "site.yaml:4:15: warning: no handler 'restart web' is defined in this play [missing-handler]",
  },
  expression: {
    meaning: 'An expression, for example in `when`, is not valid.',
    solution: 'Correct it at the marked place. [Expressions](expressions.md) describes what can be written.',
    files: {
      'site.yaml': '- hosts: all\n  tasks:\n    - ping:\n      when: port = 80\n# tsplay: javascript\n',
    },
    prints: 'site.yaml:4:13: error: port cannot be assigned [expression]',
  },
  template: {
    meaning: 'A text with `{{ … }}` or `<%= … %>` is not a valid template.',
    solution:
      'Close each tag, and use one of the [two languages](come-from-ansible.md#two-languages) in a playbook or role.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - debug: { msg: "port {{ 80 | }}" }\n' },
    prints: 'site.yaml:3:35: error: expected a name, not the end of the tag [template]',
  },
  'undefined-variable': {
    meaning: 'An expression uses a variable, or a role requires one, that nothing defines.',
    solution:
      'Correct the name, or define the variable in the inventory, the playbook or with `-e`. `tsplay explain HOST VARIABLE` shows where a variable is set. If it may be absent: `vars.colour ?? "red"`, in Jinja `colour | default("red")`.',
    files: { 'site.yaml': '- hosts: all\n  tasks:\n    - debug: { msg: <%= colour %> }\n' },
    prints: "site.yaml:3:25: error: nothing defines the variable 'colour' [undefined-variable]",
  },
  'unused-variable': {
    meaning:
      'A variable of the inventory or of `-e` has no effect: nothing uses it, and its name is almost that of an option of the playbook or of a role. In `-e` of a playbook that declares its options, as the shipped ones do, this is an error. So it is in a command that configures a cluster.',
    solution:
      'Correct the name. `tsplay doc settings` lists those of all roles. If the variable is your own, list it in `tsplay_own_names`.',
    files: {
      'inventory.yaml': 'all:\n  hosts: { web: }\n  vars: { k3s_versoin: v1.37.4+k3s1 }\n',
      'site.yaml': '- hosts: all\n  roles: [k3s_server]\n',
    },
    prints: "inventory.yaml:3:11: warning: nothing uses the variable 'k3s_versoin' [unused-variable]",
  },
  'no-effect': {
    meaning:
      'A line of the inventory does not do what it seems to do. [Checks of the inventory](configure.md#checks-of-the-inventory) lists the cases.',
    solution: 'Follow the hint, or delete the line. If the name is your own, list it in `tsplay_own_names`.',
    files: {
      'inventory.yaml': 'server:\n  hosts: { web: }\n  vars: { node_labels: { disk: ssd } }\n',
      'site.yaml':
        '- description: Prepares the nodes.\n  checks: [kubeInventoryFindings]\n- hosts: server\n  roles: [kube_cluster]\n',
    },
    options: '--syntax-check',
    prints: "inventory.yaml:3:11: warning: nothing uses the variable 'node_labels' [no-effect]",
  },
  consent: {
    meaning:
      'The inventory sets an option that accepts a risk, such as `confirm`, `force`, `prune_nodes` or `discard_data`. It would apply to every run, and could cause unintended data loss. Commands that cannot use it only warn.',
    solution: 'Delete the line, and add the option to the one command that needs it.',
    files: {
      'inventory.yaml': 'server:\n  hosts: { web: }\n  vars: { discard_data: true }\n',
      'site.yaml': '- hosts: server\n  roles: [kube_cluster]\n',
    },
    options: '--syntax-check',
    prints:
      "inventory.yaml:3:11: error: 'discard_data' in the inventory would let every run delete data [consent]",
  },
  inventory: {
    meaning: 'An inventory has an entry that cannot be read, or that has no effect.',
    solution:
      '`tsplay inventory -i INVENTORY --graph` shows what tsplay reads. See [Inventories](inventory.md).',
    files: { 'inventory.yaml': 'web:\n  hosts:\n    web-[1-3]:\n' },
    prints:
      'inventory.yaml:3:5: error: [1-3] is not a range: write [begin:end] or [begin:end:step] [inventory]',
  },
  pattern: {
    meaning:
      'No host matches `hosts` of a play, or `--limit`. If this is the only kind of error, the exit code is 6. In a playbook of Ansible it is a warning if another play has hosts.',
    solution:
      '`tsplay inventory -i INVENTORY --graph` shows all groups and hosts. See [patterns](inventory.md).',
    files: { 'site.yaml': '- hosts: db\n  tasks:\n    - ping:\n' },
    prints: 'site.yaml:1:10: error: no host or group is called db [pattern]',
  },
  option: {
    meaning:
      'An option, a setting of ansible.cfg or the answer to a prompt is missing or not valid. On errors of the command line, the code is not printed.',
    solution: '`tsplay --help` lists the options, `tsplay config` the settings and where each comes from.',
    files: {
      'site.yaml':
        '- hosts: all\n  vars_prompt: [{ name: colour }]\n  tasks:\n    - debug: { msg: <%= colour %> }\n',
    },
    prints: "site.yaml:2:17: error: 'colour' needs an answer, but there is no terminal: colour [option]",
  },
  cycle: {
    meaning: 'Variables, roles, files or groups refer to each other in a circle.',
    solution: 'The message shows the circle. Remove one of its references.',
    files: {
      'site.yaml':
        '- hosts: all\n  vars: { a: <%= b %>, b: <%= a %> }\n  tasks:\n    - debug: { msg: <%= a %> }\n',
    },
    prints: 'site.yaml:2:14: error: circular variable reference: a → b → a [cycle]',
  },
  library: {
    meaning: 'A module in a directory `library` cannot be loaded.',
    solution: '[Custom modules](custom-modules.md) describes what such a file exports.',
    files: { 'library/greet.js': 'exports.salute = 1\n' },
    prints: 'library/greet.js:1:1: error: library/greet.js exports no module [library]',
  },
  shard: {
    meaning: 'A play would mean something else in shards, because its hosts depend on each other.',
    solution: 'Run it without shards. [Large fleets](large-fleets.md) lists what shards refuse.',
    files: { 'site.yaml': '- hosts: all\n  serial: 1\n  tasks:\n    - ping:\n' },
    options: '--shard 1/2',
    prints:
      "site.yaml:2:11: error: 'serial' cannot run in shards: each shard would run a batch at the same time [shard]",
  },
} as const satisfies Readonly<Record<string, CodeDoc>>

export type DiagnosticCode = keyof typeof diagnosticCodes
