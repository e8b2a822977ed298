import { EvaluationError, RefusedValueError } from '../compiled.js'
import { ansibleFact, ansibleFacts, factNameOf } from './facts.js'
import { moduleFactName, moduleFacts } from './module-facts.js'

type Variables = Readonly<Record<string, unknown>>
export type HostVariables = Readonly<Record<string, Variables | undefined>>

/** Facts that were not gathered are none in Ansible, where templates ask whether they are defined. */
export function factsIn<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof EvaluationError && !(error instanceof RefusedValueError)) return undefined
    throw error
  }
}

/** `hostvars` with the facts of each host under their names in Ansible. */
export function withFacts(hosts: HostVariables, hasModules: boolean): Variables {
  return withMembers(hosts, (host) => {
    const variables = hosts[host]
    return variables && (hasModules ? withModuleFacts(hostView(variables)) : hostView(variables))
  })
}

function withModuleFacts(view: Variables): Variables {
  return withMembers(view, (name) => {
    const own = view[name]
    if (name !== 'ansible_facts') return own === undefined ? view[moduleFactName(name)] : own
    return { ...moduleFacts(Object.keys(view), (each) => view[each]), ...(own as object) }
  })
}

function hostView(variables: Variables): Variables {
  return withMembers(variables, (name) => {
    const own = variables[name]
    if (own !== undefined) return own
    if (name === 'ansible_connection' && variables.inventory_hostname === 'localhost')
      return variables.ansible_host === undefined ? 'local' : undefined
    const fact = factNameOf(name)
    if (name !== 'ansible_facts' && fact === undefined) return undefined
    const facts = factsIn(() => variables.facts)
    if (facts === undefined) return fact === undefined ? {} : undefined
    return fact === undefined ? ansibleFacts(facts) : ansibleFact(facts, fact)
  })
}

/** A lazy view with other values. It is not the target of the proxy: JavaScript would ask it for a descriptor after each read. */
function withMembers(view: Variables, get: (name: string) => unknown): Variables {
  return new Proxy(Object.create(null) as Variables, {
    get: (_, name) => (typeof name === 'string' ? get(name) : undefined),
    has: (_, name) => Reflect.has(view, name),
    ownKeys: () => Reflect.ownKeys(view),
    getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(view, name),
  })
}
