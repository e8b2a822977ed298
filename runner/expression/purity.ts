import type { Impurity, Scope } from './compiled.js'
import { markVolatile } from './variable-cache.js'

export type CallKind = 'lookup' | 'filter' | 'test' | 'global' | 'helper'

const names = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

/** Functions that depend only on their arguments, variables and the environment. Only these may be called before their task. */
const pure: Readonly<Record<CallKind, ReadonlySet<string>>> = {
  lookup: names(`
    cartesian dict env flattened indexed_items inventory_hostnames items list merge_variables nested sequence subelements
    together varnames vars`),
  filter: names(`
    abs attr b64decode b64encode basename batch bool capitalize center checksum combinations combine comment commonpath
    count d default dict dict2items dictsort difference dirname duplicates e escape expanduser expandvars extract
    filesizeformat first flatten float forceescape format from_json from_yaml from_yaml_all groupby hash human_readable
    human_to_bytes indent int intersect ipaddr ipmath ipsubnet ipv4 ipv6 ipwrap items items2dict join json_query keep_keys
    last length list log lower mandatory map max md5 min network_in_network network_in_usable normpath path_join
    permutations pow product quote regex_escape regex_findall regex_replace regex_search reject rejectattr rekey_on_member relpath
    remove_keys replace reverse root round safe select selectattr sha1 slice sort split splitext string striptags
    subelements sum symmetric_difference ternary title to_datetime to_json to_nice_json to_nice_yaml to_uuid to_yaml tojson
    trim truncate type_debug undef union unique upper urldecode urlencode urlsplit version_sort win_basename win_dirname
    wordcount wordwrap xmlattr zip zip_longest`),
  test: names(`
    != < <= == > >= abs all any boolean callable change changed contains defined divisibleby eq equalto escaped even failed
    failure false falsy filter finished float ge greaterthan gt in integer is_abs isnan issubset issuperset iterable le
    lessthan lower lt mapping match nan ne none number odd reachable regex sameas search sequence skip skipped started
    string subset succeeded success successful superset test timedout true truthy undefined unreachable upper uri url urn
    vault_encrypted version version_compare`),
  global: names('dict joiner namespace range undef'),
  helper: names(`
    b64decode b64encode basename certificates cidrContains cidrCount cidrHost cidrSubnet cidrsOverlap combine dirname env
    fromJson fromYaml ipVersion isCidr quote range regexEscape sha256
    toBool toJson toYaml unique versionCompare`),
}

/** Functions that have no side effects but read files, the clock or random numbers. */
const volatile: Readonly<Record<CallKind, ReadonlySet<string>>> = {
  lookup: names('file fileglob first_found ini random_choice random_string template unvault'),
  filter: names('fileglob password_hash random realpath shuffle strftime'),
  test: names(
    'directory exists file is_dir is_file is_link is_mount is_same_file link link_exists mount same_file',
  ),
  global: names('now'),
  helper: names('readFile'),
}

/** Call this before running a function. Unlisted functions are assumed to have effects. @throws if the scope forbids the call */
export function beforeCall(scope: Scope, kind: CallKind, name: string): void {
  if (!pure[kind].has(name)) beforeImpure(scope, volatile[kind].has(name) ? 'volatile' : 'effect')
}

/** @throws if the scope forbids this kind of impure call */
export function beforeImpure(scope: Scope, impurity: Impurity): void {
  markVolatile()
  scope.effects?.before(impurity)
}
