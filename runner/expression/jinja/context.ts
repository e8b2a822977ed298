import { dirname } from 'node:path'
import type { SourceFile, Span } from '../../source.js'
import { defaultConnection } from '../../transport/transport.js'
import { EvaluationError, partialOf, type Scope } from '../compiled.js'
import { isLazy, reveal, seal } from '../data.js'
import { fromYaml } from '../helpers/data.js'
import { defaultPrefix, hostVarsName, ownFactsName, varsName } from '../javascript/names.js'
import { resolveName } from '../javascript/run.js'
import { omit } from '../omit.js'
import { beforeCall, beforeImpure } from '../purity.js'
import { markVolatile } from '../variable-cache.js'
import { keyringFor } from '../vault.js'
import { controller } from './controller.js'
import { hasDefault } from './defaults.js'
import { ansibleConstant, ansibleFact, ansibleFacts, isPlainFact, possibleFactOf } from './facts.js'
import { type HostVariables, readOrUndefined, withFacts } from './hostvars.js'
import type { LookupContext } from './lookups/define.js'
import { findFile, readClearText } from './lookups/read.js'
import { hasLookup, lookupOf } from './lookups.js'
import { moduleFactName, moduleFacts } from './module-facts.js'
import { shortName } from './run/call.js'
import type { Context, Lookup } from './run/frame.js'
import { readTemplate } from './run/template.js'
import { inPython } from './values/plugin-errors.js'
import { type Mapping, UndefinedError, ValueError } from './values/values.js'

type Search = Pick<LookupContext, 'folders' | 'subfolders' | 'keepsSubelements'>

const withValues = (scope: Scope, values: Mapping): Scope =>
  scope.withValues?.(values) ?? {
    lookup: (name) => (Object.hasOwn(values, name) ? { value: values[name] } : scope.lookup(name)),
    names: () => [...Object.keys(values), ...scope.names()],
    effects: scope.effects,
    functions: scope.functions,
  }

/** Creates the rendering context of a template: the variables of a scope and the search path for files. */
export function contextOf(scope: Scope, file: SourceFile, search?: Search): Context {
  const folders = (): readonly string[] =>
    search?.folders ??
    [scope.lookup('role_path')?.value, dirname(file.path), scope.lookup('playbook_dir')?.value].filter(
      (folder) => typeof folder === 'string',
    )
  const context: Context = {
    variable(name) {
      try {
        return factOverDefault(scope, name) ?? variable(scope, name) ?? fromPython(scope, name)
      } catch (error) {
        return { value: partialOf(error) }
      }
    },
    variableNames: () => scope.names(),
    isOwn: (kind, name) => scope.functions?.plugins?.isOwn(kind, name) ?? false,
    beforeCall: (kind, name) => beforeCall(scope, kind, name),
    beforeVolatile: () => beforeImpure(scope, 'volatile'),
    warn(text) {
      beforeImpure(scope, 'volatile')
      scope.effects?.warn?.(`${file.path}: ${text}`)
    },
    plugins() {
      beforeImpure(scope, 'effect')
      return scope.functions?.plugins
    },
    lookup(fullName) {
      const name = shortName(fullName)
      if (!hasLookup(name) || scope.functions?.plugins?.isOwn('lookup', fullName))
        return pluginLookup(fullName, context, scope, folders())
      beforeCall(scope, 'lookup', name)
      return lookupOf(name, {
        ...search,
        scope,
        context,
        folders: folders(),
        keyring: keyringFor(file),
        withVariables: (values) => contextOf(withValues(scope, values), file, search),
      })
    },
    readTemplate(name) {
      const found = findFile(folders(), ['templates'], name)
      return found && readClearText(found, keyringFor(file))
    },
    renderText: (text) => readTemplate(text, { hasEscapes: false }).render(context),
    parseYaml: fromYaml,
    controller,
  }
  return context
}

function pluginLookup(
  name: string,
  context: Context,
  scope: Scope,
  folders: readonly string[],
): Lookup | undefined {
  const plugins = context.plugins?.()
  if (!plugins?.has('lookup', name)) return undefined
  const environment = { folders, variable: context.variable, names: () => scope.names() }
  return {
    run: (terms, options) =>
      [inPython('lookup', name, () => plugins.lookup(name, terms, options, environment))].flat(),
  }
}

/** Returns a Python module's fact or a cached fact, but only if the variable of that name is just a role default. */
function factOverDefault(scope: Scope, name: string): { readonly value: unknown } | undefined {
  const fact = scope.functions?.plugins?.hasModules() ? variable(scope, moduleFactName(name)) : undefined
  if (fact) markVolatile()
  return fact && scope.explain?.(name)?.winner.origin.layer === 'role-defaults' ? fact : undefined
}

/** Resolves a name whose value comes from the user's Ansible installation or from one of its modules. */
function fromPython(scope: Scope, name: string): { readonly value: unknown } | undefined {
  const plugins = scope.functions?.plugins
  if (name !== 'ansible_playbook_python')
    return plugins?.hasModules() ? variable(scope, moduleFactName(name)) : undefined
  beforeImpure(scope, 'effect')
  return { value: inPython('variable', name, () => plugins?.interpreter()) ?? 'python3' }
}

/** Runs the lookup of a `with_NAME` loop and returns the items. */
export function loopLookup(
  name: string,
  terms: unknown,
  scope: Scope,
  span: Span,
  search: Search,
): readonly unknown[] {
  if (terms === omit) throw new EvaluationError(`'with_${name}' cannot be omitted`, span, 'use default([])')
  try {
    return contextOf(scope, span.file, search).lookup!(name)!.run([terms].flat(1), {})
  } catch (error) {
    if (error instanceof ValueError)
      throw new EvaluationError(`'with_${name}': ${error.message}`, span, error.hint)
    if (error instanceof UndefinedError) throw new EvaluationError(`'with_${name}': ${error.message}`, span)
    throw error
  }
}

/** Resolves a variable, or else a fact by its Ansible name. Variables come first, so a host cannot override them. */
function variable(scope: Scope, name: string): { readonly value: unknown } | undefined {
  if (name === varsName) return { value: resolveName(name, scope) }
  const userFacts = name === 'facts' ? scope.lookup(ownFactsName) : undefined
  const found = userFacts ?? scope.lookup(name)
  // Magic variables such as `ansible_limit` may have no value.
  if (found?.value !== undefined) {
    const value = isLazy(found.value) ? found.value : reveal(seal(found.exact ?? found.value))
    return {
      value:
        name === hostVarsName
          ? withFacts(value as HostVariables, scope.functions?.plugins?.hasModules() ?? false)
          : value,
    }
  }
  const defaultValue = hasDefault(name) ? scope.lookup(defaultPrefix + name) : undefined
  if (defaultValue?.value !== undefined) return defaultValue
  const constant = ansibleConstant(name)
  if (constant !== undefined) return { value: constant }
  if (name === 'ansible_connection') return { value: connectionOf(scope) }
  if (isPlainFact(name)) return lookupFact(scope, name)
  const fact = possibleFactOf(name)
  if (name !== 'ansible_facts' && fact === undefined) return undefined
  const facts = readOrUndefined(() => scope.lookup('facts')?.value)
  if (fact === undefined && scope.functions?.plugins?.hasModules())
    return {
      value: {
        ...moduleFacts(scope.names(), (each) => variable(scope, each)?.value),
        ...(facts ? ansibleFacts(facts) : {}),
      },
    }
  const value = fact === undefined ? (facts ? ansibleFacts(facts) : {}) : facts && ansibleFact(facts, fact)
  return value === undefined ? undefined : { value }
}

/** Returns the default connection type, used if no variable sets one. */
function connectionOf(scope: Scope): string {
  const read = (name: string): unknown => scope.lookup(name)?.value
  return defaultConnection(String(read('inventory_hostname')), read)
}

function lookupFact(scope: Scope, name: string): { readonly value: unknown } | undefined {
  const facts = readOrUndefined(() => scope.lookup('facts')?.value) as
    | Readonly<Record<string, unknown>>
    | undefined
  return facts && Object.hasOwn(facts, name) ? { value: facts[name] } : undefined
}
