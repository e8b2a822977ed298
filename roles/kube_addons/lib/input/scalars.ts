import { parseYamlStream } from 'tsplay/kit'
import { largeInteger } from 'tsplay/roles/kube_modules/lib/manifest.js'

const integer = /^([-+]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+|0|[1-9]\d*)$/i
const float = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i

function numberOf(text: string): number | bigint | undefined {
  const plain = text.replaceAll('_', '')
  const [, sign, digits] = integer.exec(plain) ?? []
  if (digits === undefined) return float.test(plain) && Number.isFinite(+plain) ? +plain : undefined
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n)
  return Number.isSafeInteger(Number(value)) ? Number(value) : value
}

/** Resolves a scalar as kubectl and Helm do. Unlike Ansible, they read `y`, `0o644` and `1e+06` as values, and `22:00` as text. */
function scalarOf(text: string, tag = '!!plain'): unknown {
  if (tag.endsWith(':binary')) return Buffer.from(text, 'base64').toString()
  if (!/(!plain|:int|:float|:bool|:null)$/.test(tag)) return text
  if (/^(|~|null|Null|NULL)$/.test(text)) return null
  if (/^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/.test(text)) return true
  if (/^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/.test(text)) return false
  return (/^[-+.\d]/.test(text) ? numberOf(text) : undefined) ?? text
}

export const manifestDocuments = (name: string, text: string): ReturnType<typeof parseYamlStream> =>
  parseYamlStream(name, text, (scalar, tag, isKey) => {
    const value = scalarOf(scalar, tag)
    if (isKey) return String(value)
    return typeof value === 'bigint' ? largeInteger(value) : value
  })

/** Parses the values of a chart. Helm reads all numbers as floats. */
export const parseValues = (name: string, text: string): unknown =>
  parseYamlStream(name, text, (scalar, tag) => {
    const value = scalarOf(scalar, tag)
    return typeof value === 'bigint' ? Number(value) : value
  })[0]?.value
