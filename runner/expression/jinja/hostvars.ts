import { defaultConnection } from '../../transport/transport.js'
import { EvaluationError, RefusedValueError } from '../compiled.js'
import { ownFactsName } from '../javascript/names.js'
import { ansibleFact, ansibleFacts, possibleFactOf } from './facts.js'
import { moduleFactName, moduleFacts } from './module-facts.js'

type Variables = Readonly<Record<string, unknown>>
export type HostVariables = Readonly<Record<string, Variables | undefined>>

/** Key prefix for reading a variable without the play's variables, as Ansible's `hostvars` does. The bare prefix lists names. */
export const hostOnlyPrefix = 'host:'

/** Returns undefined if `read` fails to evaluate: in Ansible, ungathered facts are undefined, and templates test for that. */
export function readOrUndefined<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof EvaluationError && !(error instanceof RefusedValueError)) return undefined
    throw error
  }
}

/** Extends `hostvars` with each host's facts under their Ansible names. */
export function withFacts(hosts: HostVariables, hasModules: boolean): Variables {
  return lazyView({
    names: () => Object.getOwnPropertyNames(hosts),
    has: (host) => host in hosts,
    get: (host) => hosts[host] && hostView(hosts[host], hasModules),
  })
}

function hostView(variables: Variables, hasModules: boolean): Variables {
  const prefix = hostOnlyPrefix in variables ? hostOnlyPrefix : ''
  const readVariable = (name: string): unknown => variables[prefix + name]
  const variableNames = () =>
    (prefix ? readVariable('') : Object.getOwnPropertyNames(variables)) as readonly string[]
  const facts = (): unknown => readOrUndefined(() => variables.facts)
  const allFacts = (): object => ({
    ...(hasModules && moduleFacts(variableNames(), readVariable)),
    ...(facts() !== undefined && ansibleFacts(facts())),
  })
  const derivedValue = (name: string): unknown => {
    if (name === 'ansible_facts') return allFacts()
    if (name === 'ansible_connection' && readVariable('inventory_hostname') === 'localhost')
      return defaultConnection('localhost', readVariable) === 'local' ? 'local' : undefined
    const fact = possibleFactOf(name)
    const known = fact === undefined ? undefined : facts()
    return (
      (known && ansibleFact(known, fact!)) ?? (hasModules ? readVariable(moduleFactName(name)) : undefined)
    )
  }
  const get = (name: string): unknown => {
    const value = (name === 'facts' ? readVariable(ownFactsName) : undefined) ?? readVariable(name)
    return value === undefined ? derivedValue(name) : value
  }
  // Ansible evaluates a variable only when it is used, so one that fails here must not fail the whole mapping.
  const isDefined = (name: string): boolean => readOrUndefined(() => get(name)) !== undefined
  const factNames = (): string[] => ['facts', ...Object.keys(allFacts())].map((name) => `ansible_${name}`)
  return lazyView({
    names: () =>
      [...new Set([...variableNames().filter((name) => name !== 'facts'), ...factNames()])].filter(isDefined),
    has: (name) =>
      prefix + name in variables ||
      (name === 'facts' && readVariable(ownFactsName) !== undefined) ||
      derivedValue(name) !== undefined,
    get,
  })
}

interface Properties {
  names(): readonly string[]
  has(name: string): boolean
  /** Returns undefined for an unknown name. */
  get(name: string): unknown
}

/** Creates a read-only object whose properties are computed on access. */
export function lazyView({ names, has, get }: Properties): Variables {
  const exists = (name: string | symbol): name is string => typeof name === 'string' && has(name)
  return new Proxy(Object.create(null) as Variables, {
    get: (_, name) => (typeof name === 'string' ? get(name) : undefined),
    has: (_, name) => exists(name),
    ownKeys: names,
    getOwnPropertyDescriptor: (_, name) =>
      exists(name) ? { value: get(name), enumerable: true, configurable: true } : undefined,
  })
}
