import { z } from 'zod'
import { expressionOf } from '../../expression/javascript/regex.js'
import { bool, int, textList } from '../kit/schema.js'
import { defineControl } from './control.js'

const expression = z.string().refine(isExpression, 'is not a regular expression')

function isExpression(text: string): boolean {
  try {
    return expressionOf(text) !== undefined
  } catch {
    return false
  }
}

const defaultExtensions = ['json', 'yaml', 'yml']

const args = z
  .strictObject({
    file: z
      .string()
      .trim()
      .min(1)
      .optional()
      .describe('File to read, in `vars/` of the role or playbook, or next to them.'),
    dir: z
      .string()
      .min(1)
      .optional()
      .describe('Directory whose files are read, searched in the same places.'),
    name: z
      .string()
      .regex(/^[A-Za-z_$][\w$]*$/, 'must be the name of a variable')
      .optional()
      .describe('Store all values in one variable with this name.'),
    depth: int.default(0).describe('Maximum depth of subdirectories of `dir`; 0 is unlimited.'),
    files_matching: expression
      .optional()
      .describe('Read only files whose names match this regular expression.'),
    ignore_files: z
      .union([expression.transform((one) => [one]), z.array(expression)])
      .default([])
      .describe('Skip files whose names end with one of these regular expressions.'),
    extensions: textList.default(defaultExtensions).describe('File name extensions to read.'),
    ignore_unknown_extensions: bool
      .default(false)
      .describe('Skip files with other extensions instead of failing.'),
    hash_behaviour: z
      .enum(['replace', 'merge'])
      .optional()
      .describe(
        'With `merge`, mappings are merged into the values that their variables have. The default is `replace`.',
      ),
  })
  .refine((value) => (value.file === undefined) !== (value.dir === undefined), 'set either file or dir')
  .refine(
    (value) =>
      value.file === undefined ||
      (value.depth === 0 &&
        value.files_matching === undefined &&
        value.ignore_files.length === 0 &&
        !value.ignore_unknown_extensions &&
        value.extensions.join() === defaultExtensions.join()),
    'depth, files_matching, ignore_files, extensions and ignore_unknown_extensions apply only to dir',
  )

export type IncludeVarsArgs = z.output<typeof args>

export const includeVarsModule = defineControl({
  name: 'include_vars',
  doc: {
    summary: 'Load variables from YAML or JSON files',
    description:
      'The variables are set for the host until the end of the run. Values may contain templates. Files with a fixed ' +
      'name are checked before the run. A registered result has the values in `ansible_facts`, except those that are ' +
      'still undefined or need a lookup with effects, such as `pipe`.',
    examples: [
      '- include_vars: <%= facts.os.family %>.yaml',
      '- include_vars: { dir: sites, files_matching: "^berlin", name: site }',
    ],
  },
  args,
  freeForm: 'file',
  run(args, control) {
    const loaded: { ansible_facts?: object } = {}
    const paths = control.includeVariables(args, (values) => {
      loaded.ansible_facts = values
    })
    return { fields: { ...loaded, ansible_included_var_files: paths } }
  },
})
