/** Lists of variable names, each stored as a space-separated string. */
export interface VariableNames {
  /** The variables defined by `vars` or in a role's files. */
  readonly defines: string
  readonly uses: string
}

/** The summary of a shipped include. The plan checks use it, so that the include itself can be loaded later. */
export interface ShippedInclude extends VariableNames {
  /** The variables that its tasks set at run time. */
  readonly sets: string
  /** The modules that its tasks use. */
  readonly modules: string
  /** The options of the entry points that it runs. */
  readonly options: string
  /** The roles that it runs. Their variables are listed separately, in `shippedRoles`. */
  readonly roles: string
  /** The arguments of each `import_role` inside it. An import makes the role's variables visible in the whole play. */
  readonly imports: readonly Readonly<Record<string, string>>[]
  /** Whether it may add hosts or groups, as any include with a computed name may. */
  readonly changesInventory: boolean
}

/** The summary of a shipped role's variables. */
export interface ShippedRole extends VariableNames {
  /** The variables whose values are masked. */
  readonly secrets: string
}

/**
 * The includes in the shipped playbooks and roles, keyed by `includeKey`, and their roles, keyed by name.
 * The build fills both maps (scripts/bundle/built-includes.ts). Most runs skip most of these includes, and loading them
 * eagerly would take a large share of the startup time.
 */
export const shippedIncludes: ReadonlyMap<string, ShippedInclude> = new Map()
export const shippedRoles: ReadonlyMap<string, ShippedRole> = new Map()
/** The `shippedDigest` of the files that the build summarized. */
export const summarized = { digest: '' }
