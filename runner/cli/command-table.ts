/** The subcommands that have their own code, each with its synopsis and summary. The help, shell completion and man page are generated from this. */
export const commandTable = {
  adhoc: ['PATTERN -i INVENTORY [-m MODULE] [-a ARGS]', 'run one task'],
  inventory: ['-i INVENTORY --list | --graph | --host HOST', 'show hosts, groups and variables'],
  explain: [
    '-i INVENTORY HOST VARIABLE [PLAYBOOK] | CODE',
    'show where a value comes from, or what an error means',
  ],
  compat: [
    '[-i INVENTORY] [-e VARS] PLAYBOOK...',
    'tell whether playbooks of Ansible will run; exit with 1 if not',
  ],
  journal: ['[RUN | --list]', 'show a past run'],
  unlock: ['[-i INVENTORY] [--force] HOST...', 'release the lock of a dead run'],
  init: [
    '[--from HOST | --server HOST... --agent HOST...] [FILE]',
    'write an inventory for a running or a new cluster',
  ],
  config: ['[OPTIONS]', 'show all settings and where they come from'],
  vault: ['encrypt | decrypt | view | edit | create | rekey | encrypt-string', 'encrypt files and values'],
  doc: ['[NAME]...', 'describe a playbook, module, role or setting, or list them'],
  schema: ['playbook | tasks | inventory | meta', 'print JSON Schemas for editors'],
  completion: ['bash | zsh | fish', 'print the completion script of a shell'],
  man: ['', 'print the man page'],
} as const satisfies Record<string, readonly [string, string]>

export type CommandName = keyof typeof commandTable
