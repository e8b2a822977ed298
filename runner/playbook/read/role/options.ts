import { didYouMean } from '../../../errors.js'
import {
  type ArgumentOption,
  argumentTypes,
  rejectedFields,
} from '../../../modules/control/validate-argument-spec.js'
import type { MappingNode, Node } from '../../../syntax/node.js'
import { asBoolean, asMapping, asSequence, isNull, toPlain } from '../../../syntax/read.js'
import { dialectOf } from '../../dialect.js'
import type { Reader } from '../context.js'
import { checkFields, expectText, nodeOf } from '../structure.js'
import type { Options } from './types.js'

/** The allowed fields of an option, as in Ansible's `argument_spec`. Some are validated, the rest are documentation. */
export const optionFields = [
  'type',
  'elements',
  'required',
  'choices',
  'options',
  'no_log',
  'default',
  'description',
  'context',
  'version_added',
  'removed_in_version',
  'removed_at_date',
  'removed_from_collection',
]

/** Parses the options of a spec. An invalid option is reported and omitted from the result. */
export function readOptions(node: Node | undefined, what: string, reader: Reader): Options {
  if (!node || isNull(node)) return {}
  const mapping = asMapping(node, `'options' of ${what}`, reader.report)
  const read = (mapping?.entries ?? []).flatMap(({ key, value }) => {
    const option = readOption(value, `the option '${key}' of ${what}`, reader)
    return option ? [[key, option] as const] : []
  })
  return Object.fromEntries(read)
}

function readOption(node: Node, what: string, outer: Reader): ArgumentOption | undefined {
  let isClean = true
  const reader: Reader = {
    ...outer,
    report: (diagnostic) => {
      isClean = false
      outer.report(diagnostic)
    },
  }
  const mapping = asMapping(node, what, reader.report)
  if (!mapping) return undefined
  const isAnsible = dialectOf(node.span).allowsIdleKeywords
  if (!isAnsible) checkFields(withoutUnsupported(mapping, what, reader), optionFields, what, reader)
  for (const key of ['type', 'elements']) checkType(nodeOf(mapping, key), `'${key}' of ${what}`, reader)
  for (const key of ['required', 'no_log']) {
    const flag = nodeOf(mapping, key)
    if (flag) asBoolean(flag, `'${key}' of ${what}`, reader.report)
  }
  const choices = nodeOf(mapping, 'choices')
  if (choices) asSequence(choices, `'choices' of ${what}`, reader.report)
  const options = readOptions(nodeOf(mapping, 'options'), what, reader)
  if (!isClean) return undefined
  const option = toPlain(mapping) as ArgumentOption
  return isAnsible ? asAnsible(option, options, nodeOf(mapping, 'aliases') !== undefined) : option
}

/** Adapts an option to Ansible's rules: values are converted before validation, and an alias can satisfy `required`. */
function asAnsible(option: ArgumentOption, options: Options, hasAliases: boolean): ArgumentOption {
  const { type, elements, required = false, choices, no_log, description } = option
  return {
    ...(type !== undefined && { type }),
    ...(elements !== undefined && { elements }),
    ...(choices && { choices }),
    ...(no_log !== undefined && { no_log }),
    ...(description !== undefined && { description }),
    ...(option.options && { options }),
    required: required && !hasAliases,
    converts: true,
  }
}

function withoutUnsupported(mapping: MappingNode, what: string, reader: Reader): MappingNode {
  const entries = mapping.entries.filter(({ key, keySpan }) => {
    if (!rejectedFields.includes(key)) return true
    reader.report({
      code: 'unsupported-key',
      message: `'${key}' of ${what} is not supported`,
      span: keySpan,
      hint: 'check it in a task of the role: assert: { that: … }',
    })
    return false
  })
  return { ...mapping, entries }
}

function checkType(node: Node | undefined, what: string, reader: Reader): void {
  const text = node && expectText(node, what, reader)
  if (text === undefined || argumentTypes.includes(text)) return
  const guess = didYouMean(text, argumentTypes)
  reader.report({
    code: 'structure',
    message: `${what} is not a type: '${text}'`,
    span: node!.span,
    hint: guess ? `did you mean '${guess}'?` : `known: ${argumentTypes.join(', ')}`,
  })
}
