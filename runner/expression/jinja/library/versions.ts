import { pep440Order } from '../../pep440.js'
import { toText } from '../values/text.js'
import { fail } from '../values/values.js'

const operators: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}
const operatorAliases: Readonly<Record<string, string>> = {
  ...{ '=': '==', eq: '==', ne: '!=', '<>': '!=' },
  ...{ lt: '<', le: '<=', gt: '>', ge: '>=' },
}

/** The comparator for each `version_type`. The first is the default. */
export const versionOrders: Readonly<Record<string, (a: string, b: string) => number>> = {
  loose: looseOrder,
  strict(a, b) {
    const invalid = [a, b].find((text) => !/^\d+\.\d+(?:\.\d+)?(?:[ab]\d+)?$/.test(text))
    return invalid === undefined ? pep440Order(a, b)! : fail(`version: '${invalid}' is not a strict version`)
  },
  semver: semanticOrder,
  semantic: semanticOrder,
  pep440: (a, b) => pep440Order(a, b) ?? fail(`version: '${a}' or '${b}' is not a PEP 440 version`),
}

/** Implements the `version` test. */
export function isVersion(a: unknown, b: unknown, operator: string, kind: string): boolean {
  const compare = operators[operatorAliases[operator] ?? operator]
  if (!compare) return fail(`version: unknown operator ${operator}`)
  const [x, y] = [toText(a), toText(b)]
  if (x === '') fail('version: the version value cannot be empty')
  if (y === '') fail('version: the version to compare with is missing')
  return compare(versionOrders[kind]!(x, y))
}

const looseParts = (text: string): (number | string)[] =>
  text
    .split(/(\d+|[a-z]+|\.)/)
    .filter((part) => part !== '' && part !== '.')
    .map((part) => (/^\d+$/.test(part) ? Number(part) : part))

export function looseOrder(a: string, b: string): number {
  const [x, y] = [looseParts(a), looseParts(b)]
  for (const [index, part] of x.entries()) {
    const other = y[index]
    if (other === undefined) return 1
    if (typeof part !== typeof other)
      fail(`version: ${a} and ${b} cannot be compared: '${part}' and '${other}'`)
    if (part !== other) return part < other ? -1 : 1
  }
  return x.length - y.length
}

const semverPattern = /^(\d+)\.(\d+)\.(\d+)(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/

function semanticOrder(a: string, b: string): number {
  const [x, y] = [a, b].map(
    (text) => semverPattern.exec(text) ?? fail(`version: '${text}' is not a semantic version`),
  )
  for (const part of [1, 2, 3]) {
    const difference = Number(x![part]) - Number(y![part])
    if (difference !== 0) return difference
  }
  return prereleaseOrder(x![4], y![4])
}

function prereleaseOrder(a: string | undefined, b: string | undefined): number {
  if (a === b) return 0
  if (a === undefined || b === undefined) return a === undefined ? 1 : -1
  const [x, y] = [a.split('.'), b.split('.')]
  for (const [index, part] of x.entries()) {
    const other = y[index]
    if (other === undefined) return 1
    if (part === other) continue
    const [isNumber, isOtherNumber] = [part, other].map((each) => /^\d+$/.test(each))
    if (isNumber && isOtherNumber) return Number(part) - Number(other)
    if (isNumber !== isOtherNumber) return isNumber ? -1 : 1
    return part < other ? -1 : 1
  }
  return x.length - y.length
}
