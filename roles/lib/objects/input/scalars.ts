import { isMapping, parseYamlStream } from 'tsplay/kit'
import { largeInteger } from '../../kubernetes/manifest.js'
import { mergeValues, type Values } from '../chart/values.js'

const integer = /^([-+]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+|0|[1-9]\d*)$/i
const float = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i

function floatOf(plain: string): number | undefined {
  return float.test(plain) && Number.isFinite(+plain) ? +plain : undefined
}

function numberOf(text: string): number | bigint | undefined {
  if (text.startsWith('.')) return floatOf(text.replace(/(?<=\d)_(?=\d)/g, ''))
  const plain = text.replaceAll('_', '').replace(/^0b([-+])/, '$10b')
  const [, sign, digits] = integer.exec(plain) ?? []
  if (digits === undefined) return floatOf(plain)
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n)
  const fits = value === BigInt.asIntN(64, value) || (sign === '' && value === BigInt.asUintN(64, value))
  if (!fits) return floatOf(plain)
  return Number.isSafeInteger(Number(value)) ? Number(value) : value
}

const vaultTags = ['!vault', '!vault-encrypted']

/** The tags that have an effect. kubectl and Helm drop any other one. */
export const knownTags = [
  ...['str', 'int', 'float', 'bool', 'null', 'binary', 'timestamp'].map(
    (name) => `tag:yaml.org,2002:${name}`,
  ),
  ...vaultTags,
  '!unsafe',
]

/**
 * Resolves a scalar as kubectl and Helm do. Unlike Ansible, they read `y`, `0o644` and `1e+06` as values, and `22:00` as text.
 * A `!vault` value gets the form that Ansible gives it in JSON.
 */
export function scalarOf(text: string, tag = '!!plain'): unknown {
  if (vaultTags.includes(tag)) return { __ansible_vault: text }
  if (tag.endsWith(':binary')) return Buffer.from(text, 'base64').toString()
  if (!/(!plain|:int|:float|:bool|:null)$/.test(tag)) return text
  if (/^(|~|null|Null|NULL)$/.test(text)) return null
  if (/^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/.test(text)) return true
  if (/^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/.test(text)) return false
  return (/^[-+.\d]/.test(text) ? numberOf(text) : undefined) ?? text
}

export type Documents = ReturnType<typeof parseYamlStream>

/** @param tags the allowed tags. Default: all */
export const manifestDocuments = (name: string, text: string, tags?: readonly string[]): Documents =>
  parseYamlStream(
    name,
    text,
    (scalar, tag, isKey) => {
      const value = scalarOf(scalar, tag)
      if (isKey && !isMapping(value)) return String(value)
      return typeof value === 'bigint' ? largeInteger(value) : value
    },
    { tags },
  )

/** Helm reads all numbers as floats. */
export function helmScalar(text: string, tag: string | undefined, isKey: boolean): unknown {
  const value = scalarOf(text, tag)
  return typeof value === 'bigint' && !isKey ? Number(value) : value
}

export const valuesDocuments = (name: string, text: string): Documents =>
  parseYamlStream(name, text, helmScalar)

/** Merges documents in their order, as Helm 4 does. @throws Error with the place */
export const mergeDocuments = (documents: Documents): Values =>
  documents.reduce((merged: Values, { value, place }) => {
    if (value === null) return merged
    if (!isMapping(value)) throw new Error(`${place()}: values must be a mapping`)
    return mergeValues(merged, value)
  }, {})

/** Parses values that Helm reads itself, or has read. @throws Error with the name and the line */
export const parseValues = (name: string, text: string): Values => mergeDocuments(valuesDocuments(name, text))

/** @param given a mapping, or YAML text. @throws Error with the name and the line */
export const valuesOf = (name: string, given: unknown): Values =>
  typeof given === 'string'
    ? parseValues(name, given)
    : mergeDocuments([{ value: given ?? null, place: () => name }])
