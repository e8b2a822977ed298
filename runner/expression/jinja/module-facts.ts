/**
 * The `ansible_facts` of Python modules are stored as host variables with this prefix. No playbook can define such a name, so
 * a host cannot override a variable. Jinja uses these facts only for names that are undefined or come from a role default.
 */
const prefix = 'fact:'

export const moduleFactName = (name: string): string => prefix + name

/** Returns the entries that Python modules add to `ansible_facts`. */
export function moduleFacts(
  names: Iterable<string>,
  read: (name: string) => unknown,
): Record<string, unknown> {
  const factKeys = [...names].filter((name) => name.startsWith(prefix))
  return Object.fromEntries(
    factKeys.map((name) => [name.slice(prefix.length).replace(/^ansible_/, ''), read(name)]),
  )
}
