import { createHash } from 'node:crypto'
import { checkJsonLimits, JsonLimitError } from '../../../../json.js'
import { parseJson } from '../../../float.js'
import { toText } from '../../values/text.js'
import { defined, fail, toList, toNumber, truth } from '../../values/values.js'
import { decode, encode } from '../charsets.js'
import { type CallArguments, type Definition, define, defineVolatile } from '../define.js'
import { dumpJson } from '../json.js'
import { passwordHash } from '../password-hash.js'
import { dumpYaml } from '../yaml.js'

function digest(value: unknown, kind: string): string {
  try {
    return createHash(kind).update(toText(value)).digest('hex')
  } catch {
    return fail(`hash: unknown algorithm '${kind}'`)
  }
}

function indentation(value: unknown): string | undefined {
  if (value === null) return undefined
  return typeof value === 'string' ? value : ' '.repeat(toNumber(value))
}

const jsonDefaults =
  'vault_to_text=True preprocess_unsafe=False allow_nan=True check_circular=True skipkeys=False'

function encodeJson(value: unknown, given: CallArguments, isNice: boolean): string {
  const separators = given.get('separators', null)
  const [comma, colon] = separators === null ? [] : toList(separators).map(toText)
  if (separators !== null && colon === undefined) fail('separators must be two strings')
  return dumpJson(defined(value), {
    indent: indentation(given.get('indent', isNice ? 4 : null)),
    sortKeys: given.flag('sort_keys', isNice),
    keepsUnicode: !given.flag('ensure_ascii', true),
    ...(colon !== undefined && { separators: [comma!, colon] as const }),
  })
}

function encodeYaml(
  value: unknown,
  given: CallArguments,
  indent: number | undefined,
  isFlow: boolean | null,
): string {
  const flow = given.get('default_flow_style', isFlow)
  return dumpYaml(value, {
    indent: given.number('indent', indent ?? 2),
    width: given.number('width', 80),
    sortKeys: given.flag('sort_keys', true),
    isFlow: flow === null ? null : truth(flow),
    start: given.flag('explicit_start'),
    end: given.flag('explicit_end'),
  }).replaceAll('\n', given.choice('line_break', ['\n', '\r\n', '\r']))
}
const yamlOptions =
  'indent width sort_keys default_flow_style explicit_start explicit_end allow_unicode=True line_break'

/** The default namespace of Ansible's `to_uuid`. */
const uuidNamespace = '361E6D51-FAEC-444A-9079-341386DA8E2E'

/** Generates a version 5 UUID. */
function uuid(text: string, namespace: string): string {
  if (!/^[\da-f]{32}$/i.test(namespace.replaceAll('-', '')))
    fail(`to_uuid: the namespace '${namespace}' is not a UUID`)
  const seed = Buffer.from(namespace.replaceAll('-', ''), 'hex')
  const bytes = createHash('sha1').update(seed).update(text).digest().subarray(0, 16)
  bytes[6] = (bytes[6]! & 0x0f) | 0x50
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}

/** Filters for encoding, serialization and hashing. */
export const encodingFilters: Readonly<Record<string, Definition>> = {
  b64decode: define('encoding urlsafe', (value, given) => {
    // Accept both base64 alphabets unless urlsafe is explicitly false.
    const text = toText(value)
    if (!given.flag('urlsafe', true) && /[-_]/.test(text)) fail('b64decode: this text needs urlsafe=true')
    return decode(Buffer.from(text, 'base64'), given.text('encoding', 'utf-8'))
  }),
  b64encode: define('encoding urlsafe', (value, given) => {
    const text = encode(toText(value), given.text('encoding', 'utf-8')).toString('base64')
    return given.flag('urlsafe') ? text.replaceAll('+', '-').replaceAll('/', '_') : text
  }),
  checksum: define('', (value) => digest(value, 'sha1')),
  from_json: define('', (value) => {
    try {
      checkJsonLimits(toText(value))
      return parseJson(toText(value))
    } catch (error) {
      if (error instanceof JsonLimitError) return fail(`from_json: ${error.message}`)
      return fail(
        `from_json: the text is not valid JSON: ${(error as Error).message.replace(/,? ?"[\s\S]*$/, '')}`,
      )
    }
  }),
  from_yaml: define('', (value, { host }) => (typeof value === 'string' ? host.parseYaml(value) : value)),
  from_yaml_all: define('', (value, { host }) =>
    value === null
      ? []
      : typeof value !== 'string'
        ? value
        : value
            .split(/^---(?:[ \t]+.*)?$/m)
            .filter((part) => part.trim() !== '')
            .map(host.parseYaml),
  ),
  hash: define('hashtype', (value, given) => digest(value, given.text('hashtype', 'sha1'))),
  md5: define('', (value) => digest(value, 'md5')),
  password_hash: defineVolatile('hashtype salt salt_size rounds ident=None', (value, given) => {
    const [salt, size, rounds] = ['salt', 'salt_size', 'rounds'].map((name) => given.get(name, null))
    return passwordHash(toText(value), given.text('hashtype', 'sha512'), {
      salt: salt === null ? undefined : toText(salt),
      saltSize: size === null ? undefined : toNumber(size),
      rounds: rounds === null ? undefined : toNumber(rounds),
    })
  }),
  sha1: define('', (value) => digest(value, 'sha1')),
  to_json: define(`indent sort_keys separators ensure_ascii ${jsonDefaults}`, (value, given) =>
    encodeJson(value, given, false),
  ),
  to_nice_json: define(`indent sort_keys ensure_ascii separators ${jsonDefaults}`, (value, given) =>
    encodeJson(value, given, true),
  ),
  to_nice_yaml: define(yamlOptions, (value, given) => encodeYaml(value, given, 4, false)),
  to_uuid: define('namespace', (value, given) => uuid(toText(value), given.text('namespace', uuidNamespace))),
  to_yaml: define(yamlOptions, (value, given) => encodeYaml(value, given, undefined, null)),
  tojson: define('indent', (value, given) =>
    dumpJson(value, { indent: indentation(given.get('indent', null)), sortKeys: true }).replace(
      /[<>&']/g,
      (char) => `\\u00${char.charCodeAt(0).toString(16)}`,
    ),
  ),
}
