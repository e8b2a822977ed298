/** Ansible's magic variables, with their descriptions. The engine sets them, and they override all other variables. */
export const magicVariables = {
  inventory_hostname: "the host's name in the inventory",
  inventory_hostname_short: 'that name up to the first dot',
  group_names: 'the groups of the host, sorted, without all',
  groups: 'all groups, each with a list of its hosts',
  hostvars: "variables of all hosts: hostvars['server-1'].facts.hostname; in Jinja, none of the play",
  inventory_dir: 'the directory of the first inventory',
  ansible_inventory_sources: 'the inventories of the run, with absolute paths',
  inventory_file: 'the inventory file that names the host first; undefined for hosts given as a list',
  playbook_dir: 'the directory of the playbook',
  role_name: 'the role that the task belongs to',
  role_path: 'the directory of that role',
  ansible_role_name: 'the same as role_name',
  ansible_collection_name: 'the collection of that role: namespace.name; undefined outside of one',
  ansible_parent_role_names: 'the roles that include this role, the nearest first',
  ansible_parent_role_paths: 'the directories of those roles',
  ansible_play_role_names: 'the roles in the roles section of the play',
  ansible_dependent_role_names: 'the dependencies of those roles',
  ansible_role_names: 'those roles and their dependencies',
  ansible_play_name: "the play's name",
  ansible_play_hosts: 'hosts of the play that have not failed',
  ansible_play_hosts_all: 'all hosts of the play',
  ansible_play_batch: 'hosts of the current batch that have not failed',
  play_hosts: 'the same as ansible_play_batch',
  ansible_search_path: 'the directories where the task looks for files',
  ansible_loop_var: 'in a loop: the name of the loop variable',
  ansible_index_var: 'in a loop with index_var: the name of the index variable',
  tsplay_version: 'the version of tsplay',
  tsplay_configures: 'true if a playbook of the run has configures: true',
  ansible_check_mode: 'true in check mode',
  ansible_diff_mode: 'true in diff mode',
  ansible_forks: 'the number of hosts that run at the same time',
  ansible_run_tags: 'the tags given with --tags; [all] without it',
  ansible_skip_tags: 'the tags given with --skip-tags',
  ansible_limit: 'the pattern given with --limit; undefined without it',
  ansible_verbosity: 'the number of -v options',
  ansible_failed_task: 'in a rescue section and after it: the failed task',
  ansible_failed_result: 'in a rescue section and after it: the result of that task',
  facts: 'the facts of the host (tsplay doc setup)',
  omit: 'a value that omits its argument',
  vars: 'all variables by name; those that do not exist are undefined',
} as const

/** The variable that lists the `environment` mappings, outermost first. Any other definition of the name overrides it. */
export const environmentName = 'environment'

/** Returns the `namespace.name` of the collection that contains a path, if any. */
export function collectionOf(path: string): string | undefined {
  const [, namespace, name] = /\/ansible_collections\/(\w+)\/(\w+)\//.exec(`${path}/`) ?? []
  return name && `${namespace}.${name}`
}

/** The variable with the host's facts in JavaScript files. The name is not reserved in Jinja files. */
export const factsName = 'facts' satisfies MagicName

export type MagicName = keyof typeof magicVariables

export const magicNames: ReadonlySet<string> = new Set(Object.keys(magicVariables))
