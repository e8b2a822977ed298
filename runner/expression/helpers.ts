import { commandText, optionText } from '../advice.js'
import {
  cidrContains,
  cidrCount,
  cidrHost,
  cidrSubnet,
  cidrsOverlap,
  ipVersion,
  isCidr,
} from './helpers/addresses.js'
import { certificates } from './helpers/certificates.js'
import { basename, dirname, env, readFile } from './helpers/controller.js'
import { combine, fromJson, fromYaml, range, toBool, toJson, toYaml, unique } from './helpers/data.js'
import { b64decode, b64encode, quote, regexEscape, sha256 } from './helpers/text.js'
import { versionCompare } from './versions.js'

/** A function that is available in every expression and template. */
export interface Helper {
  readonly name: string
  readonly signature: string
  readonly doc: string
  readonly call: (...args: never[]) => unknown
}

/** All helpers, as listed by `tsplay doc helpers`. Register new helpers here. */
export const helpers: readonly Helper[] = [
  { name: 'b64encode', signature: 'b64encode(text)', doc: 'Encode text as base64 (UTF-8).', call: b64encode },
  { name: 'b64decode', signature: 'b64decode(text)', doc: 'Decode base64 to text (UTF-8).', call: b64decode },
  {
    name: 'sha256',
    signature: 'sha256(text)',
    doc: 'The SHA-256 checksum of a text (UTF-8), in hex.',
    call: sha256,
  },
  { name: 'toJson', signature: 'toJson(value, indent = 0)', doc: 'Convert a value to JSON.', call: toJson },
  {
    name: 'toYaml',
    signature: 'toYaml(value)',
    doc: 'Convert a value to YAML in block style.',
    call: toYaml,
  },
  { name: 'fromJson', signature: 'fromJson(text)', doc: 'Parse JSON.', call: fromJson },
  { name: 'fromYaml', signature: 'fromYaml(text)', doc: 'Parse YAML.', call: fromYaml },
  {
    name: 'toBool',
    signature: 'toBool(value)',
    doc: 'Convert text such as yes, off or 1 to true or false. Values of -e key=value are such text.',
    call: toBool,
  },
  { name: 'basename', signature: 'basename(path)', doc: 'The last part of a path.', call: basename },
  { name: 'dirname', signature: 'dirname(path)', doc: 'A path without its last part.', call: dirname },
  { name: 'unique', signature: 'unique(list)', doc: 'The list without duplicates.', call: unique },
  {
    name: 'range',
    signature: 'range(start, end, step = 1)',
    doc: 'A list of numbers from start up to, but not including, end.',
    call: range,
  },
  {
    name: 'combine',
    signature: 'combine(...objects)',
    doc: 'Merge objects recursively. Later objects take precedence.',
    call: combine,
  },
  {
    name: 'quote',
    signature: 'quote(value)',
    doc: 'Quote a value as one word for a POSIX shell.',
    call: quote,
  },
  {
    name: 'versionCompare',
    signature: 'versionCompare(a, b)',
    doc: 'Compare two versions by semver, then by the number in +k3s1: -1, 0 or 1.',
    call: versionCompare,
  },
  {
    name: 'certificates',
    signature: 'certificates(text)',
    doc: 'Parse the X.509 certificates in PEM text. Each has subject, issuer, not_before, not_after (ISO), ca and sha256 (of the DER).',
    call: certificates,
  },
  {
    name: 'env',
    signature: 'env(name, default)',
    doc: 'The value of an environment variable of the controller.',
    call: env,
  },
  {
    name: 'readFile',
    signature: 'readFile(path)',
    doc: 'The text of a file on the controller.',
    call: readFile,
  },
  {
    name: 'regexEscape',
    signature: 'regexEscape(text)',
    doc: 'Escape text for use in a regular expression.',
    call: regexEscape,
  },
  {
    name: 'ipVersion',
    signature: 'ipVersion(text)',
    doc: '4 or 6; null if the text is not an IP address.',
    call: ipVersion,
  },
  {
    name: 'isCidr',
    signature: 'isCidr(text)',
    doc: 'Whether the text is a network such as 10.42.0.0/16.',
    call: isCidr,
  },
  {
    name: 'cidrContains',
    signature: 'cidrContains(network, inner)',
    doc: 'Whether a network contains an address or another network.',
    call: cidrContains,
  },
  {
    name: 'cidrsOverlap',
    signature: 'cidrsOverlap(a, b)',
    doc: 'Whether two networks overlap.',
    call: cidrsOverlap,
  },
  {
    name: 'cidrHost',
    signature: 'cidrHost(network, n)',
    doc: 'Address number n of a network. A negative n counts from the end.',
    call: cidrHost,
  },
  {
    name: 'cidrSubnet',
    signature: 'cidrSubnet(network, prefix, n)',
    doc: 'Subnet number n of a network, with this prefix length.',
    call: cidrSubnet,
  },
  {
    name: 'cidrCount',
    signature: 'cidrCount(network, prefix)',
    doc: 'The number of subnets that a network has with this prefix length.',
    call: cidrCount,
  },
  {
    name: 'tsplayCommand',
    signature: 'tsplayCommand(playbook, options, limit)',
    doc: 'For messages: a shipped playbook, in the form in which the user runs tsplay.',
    call: commandText,
  },
  {
    name: 'tsplayOption',
    signature: 'tsplayOption(variable, value = true, playbook)',
    doc: 'For messages: an option of a shipped playbook, by default of the current one, as a flag or with -e.',
    call: optionText,
  },
]

/** The helpers by name. */
export const helperFunctions: ReadonlyMap<string, Helper['call']> = new Map(
  helpers.map(({ name, call }) => [name, call]),
)

/** The helper names. Variables may not use them. */
export const helperNames: ReadonlySet<string> = new Set(helperFunctions.keys())
