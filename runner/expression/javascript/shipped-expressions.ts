/** The free names of an expression with the offset of their first use, and whether it is a single identifier. */
export type ExpressionNames = readonly [
  starts: readonly (readonly [name: string, start: number])[],
  bare: boolean,
]

/** The build replaces this file, to provide the valid expressions of the shipped YAML (see scripts/bundle/built-yaml.ts). */
export const shippedExpressions: { find?: ((text: string) => ExpressionNames | undefined) | undefined } = {}
