import { usage } from '../../errors.js'
import type { TypedOption } from '../../playbook/header-options.js'
import { type Flags, placeholderOf } from './table.js'

/** A value that is safe in the shipped playbook may delete everything in the user's. */
function withoutSafeValue(option: TypedOption): TypedOption {
  const { if_mistaken: reaction, ...rest } = option
  return reaction === 'refuse' ? option : rest
}

/** Returns the flags of a command whose playbook is replaced. The replacement may import the shipped one. */
export function replacedFlags(shipped: Flags, declared: Flags): Flags {
  const taken = new Set([...declared.values()].map(({ flag }) => flag))
  const kept = [...shipped].filter(([name, { flag }]) => declared.has(name) || !taken.has(flag))
  return new Map([...kept.map(([name, option]) => [name, withoutSafeValue(option)] as const), ...declared])
}

/** Refuses a flag that the replacement at `path` would ignore. @throws InputError */
export function checkDeclared(
  flags: Flags,
  declared: Flags,
  given: ReadonlyMap<string, unknown>,
  path: string,
): void {
  for (const [name, option] of flags)
    if (option.needs_declaration && given.has(name) && !declared.has(name))
      throw usage(
        `${path} replaces the shipped playbook, and does not take ${option.argument ? placeholderOf(option) : `--${option.flag}`}`,
        `if it imports the shipped playbook, add '${name}' to its options`,
      )
}
