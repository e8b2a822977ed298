/** A template file, the templates that it may extend or include, and its variables in YAML. */
export interface TemplateCase {
  readonly text: string
  readonly files: Readonly<Record<string, string>>
  readonly variables: string
}
