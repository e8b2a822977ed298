import { isAnsibleTask } from '../../kit/ansible-task.js'
import { patternOf } from '../../kit/expressions.js'
import { decodeText, encodeText } from '../lib/text-bytes.js'
import type { Lines } from './lines.js'

/** A regular expression that is applied to each line of a file. */
interface LinePattern {
  matches(at: number): boolean
  /** Expands a replacement with the groups of a matching line. */
  expand(at: number, template: string): string
}

const toBytes = (text: string): string => encodeText(text).toString('latin1')

/** Compiles a pattern for lines. Ansible matches the bytes of a line, with its ending. @throws ModuleFailure */
export function linePattern(args: object, source: string, { lines, endings }: Lines): LinePattern {
  const isAnsible = isAnsibleTask(args)
  const pattern = isAnsible ? patternOf(args, toBytes(source), 'a') : patternOf(args, source)
  const match = (at: number) => pattern.first(isAnsible ? toBytes(lines[at]! + endings[at]!) : lines[at]!)
  return {
    matches: (at) => match(at) !== null,
    expand(at, template) {
      if (!isAnsible) return pattern.replacement(template)(match(at)!)
      return decodeText(Buffer.from(pattern.replacement(toBytes(template))(match(at)!), 'latin1'))
    },
  }
}
