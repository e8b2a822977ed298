/** Variables that have a default in Ansible. The engine supplies the values; some are undefined unless configured. */
export const defaultedNames = [
  'ansible_host',
  'ansible_ssh_host',
  'ansible_user',
  'ansible_ssh_user',
  'ansible_port',
  'ansible_ssh_port',
  'ansible_private_key_file',
  'ansible_ssh_private_key_file',
  'ansible_timeout',
  'ansible_shell_executable',
  'ansible_managed',
  'ansible_config_file',
  'role_names',
] as const

export type DefaultedName = (typeof defaultedNames)[number]

const names: ReadonlySet<string> = new Set(defaultedNames)

export const hasDefault = (name: string): name is DefaultedName => names.has(name)
