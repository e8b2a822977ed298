/**
 * The engine sets this key in the arguments of a task in Jinja. Modules read it where Ansible and JavaScript give
 * the same arguments different meanings. It is a symbol, so a spread copies it and no output shows it.
 */
const ansibleTask = Symbol.for('tsplay.ansibleTask')

export const asAnsibleTask = <A extends object>(args: A): A => ({ ...args, [ansibleTask]: true })

export const isAnsibleTask = (args: object): boolean => ansibleTask in args

/** Marks values that are derived from `args` in the same way as `args`. */
export const inTaskOf = <A extends object>(args: object, values: A): A =>
  isAnsibleTask(args) ? asAnsibleTask(values) : values
