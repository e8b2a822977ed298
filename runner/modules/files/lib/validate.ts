import { quote } from '../../../transport/quote.js'
import { text } from '../../kit/schema.js'
import { isCommand, splitShellWords } from '../../kit/shell-words.js'

/** The `validate` argument: a command in which `%s` is the new file. It is split into words, not interpreted by a shell. */
export const validateArg = text
  .refine((v) => v.includes('%s'), 'must contain %s, which is replaced by the file')
  .refine(isCommand, 'has a quote that is not closed')
  .optional()
  .describe(
    'Command that checks the new file before it replaces the old one. `%s` is the path of the new file.',
  )

/** Returns the shell line that the write script evaluates, with every word quoted and `%s` replaced by the temporary file. */
export function validatorOf(command: string | undefined): string {
  if (command === undefined) return ''
  return splitShellWords(command)
    .map((word) => word.split('%s').map(quoted).join('"$fs_temp"'))
    .join(' ')
}

const quoted = (part: string) => (part === '' ? '' : quote(part).toString('utf8'))
