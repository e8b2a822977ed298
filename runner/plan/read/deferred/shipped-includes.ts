/** Variables, by their names with spaces between them. */
export interface VariableNames {
  /** By `vars`, or in a role's files. */
  readonly defines: string
  readonly uses: string
}

/** What the checks of a plan need to know of an include that ships, so that it can be read later. */
export interface ShippedInclude extends VariableNames {
  /** Variables that its tasks set when they run. */
  readonly sets: string
  /** The roles that it runs: their own variables are not among the names above. */
  readonly roles: string
}

/** The same of the variables of a role that ships. */
export interface ShippedRole extends VariableNames {
  /** By its argument spec. */
  readonly options: string
  /** Those whose values are never shown. */
  readonly secrets: string
}

/**
 * The includes with a condition in the playbooks and roles that ship, by file and offset, and their roles by name. It is the build that
 * puts them here (scripts/bundle/built-includes.ts): most are left out in most runs, and reading them would be a good part of each start.
 */
export const shippedIncludes: ReadonlyMap<string, ShippedInclude> = new Map()
export const shippedRoles: ReadonlyMap<string, ShippedRole> = new Map()
/** `shippedDigest` of the files that the build has summarized. */
export const summarized = { digest: '' }
