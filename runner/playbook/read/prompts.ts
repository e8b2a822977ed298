import { constant } from '../../expression/compiled.js'
import { isHashKind } from '../../expression/jinja/library/password-hash.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { asBoolean, asMapping } from '../../syntax/read.js'
import type { Prompt } from '../plays.js'
import { type Reader, readConditions, readValue } from './context.js'
import { checkFields, expectList, expectText, nodeOf } from './structure.js'

const promptKeys = [
  'name',
  'prompt',
  'default',
  'private',
  'confirm',
  'unsafe',
  'when',
  'deferred',
  'encrypt',
  'salt',
  'salt_size',
]

/** Parses a play's `vars_prompt`. */
export function readPrompts(node: Node | undefined, reader: Reader): Prompt[] {
  const items = node?.kind === 'mapping' ? [node] : expectList(node, "'vars_prompt'", reader)
  return items.flatMap((item) => {
    const mapping = asMapping(item, 'a prompt', reader.report)
    const nameNode = mapping && nodeOf(mapping, 'name')
    const name = nameNode && expectText(nameNode, "a prompt's name", reader)
    if (!mapping || !name) return []
    checkFields(mapping, promptKeys, 'a prompt', reader)
    const prompt = nodeOf(mapping, 'prompt')
    const fallback = nodeOf(mapping, 'default')
    const isPrivate = nodeOf(mapping, 'private')
    const confirm = nodeOf(mapping, 'confirm')
    const deferred = nodeOf(mapping, 'deferred')
    const when = nodeOf(mapping, 'when')
    return [
      {
        name,
        prompt: prompt ? readValue(prompt, reader) : constant(name),
        default: fallback && readValue(fallback, reader),
        private: (isPrivate && asBoolean(isPrivate, "'private'", reader.report)) ?? true,
        confirm: (confirm && asBoolean(confirm, "'confirm'", reader.report)) ?? false,
        when: when ? readConditions(when, reader) : [],
        deferred: (deferred && asBoolean(deferred, "'deferred'", reader.report)) ?? false,
        hashing: hashingOf(mapping, reader),
        span: mapping.span,
      },
    ]
  })
}

function hashingOf(mapping: MappingNode, reader: Reader): Prompt['hashing'] {
  const [kind, salt, size] = ['encrypt', 'salt', 'salt_size'].map((key) => {
    const node = nodeOf(mapping, key)
    return node && expectText(node, `'${key}'`, reader)
  })
  if (kind === undefined) return undefined
  if (!isHashKind(kind))
    reader.report({
      code: 'unsupported-key',
      message: `a prompt cannot encrypt with ${kind}`,
      span: nodeOf(mapping, 'encrypt')!.span,
      hint: 'use sha512_crypt or sha256_crypt',
    })
  return { kind, salt, saltSize: size === undefined ? undefined : Number(size) }
}
