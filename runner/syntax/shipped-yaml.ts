/** The build replaces this file, to provide the parsed YAML of the shipped roles and playbooks (see scripts/bundle/built-yaml.ts). */
export const shippedYaml: {
  /** The package directory, with a final slash. */
  root: string
  /** Returns the result of `packYaml` for the text with this `digestOfText`. */
  find?: ((digest: string) => string | undefined) | undefined
} = { root: '' }
