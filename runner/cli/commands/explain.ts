import { withExtraVars } from '../../app/options/extra-vars.js'
import { type CodeDoc, diagnosticCodes } from '../../diagnostic-codes.js'
import { didYouMean, usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { EvaluationError } from '../../expression/index.js'
import { resolvePattern } from '../../inventory/index.js'
import type { Inventory } from '../../inventory/inventory.js'
import { tasksOf } from '../../playbook/check/index.js'
import { loadPlan } from '../../playbook/load.js'
import type { PlanNode, Play } from '../../playbook/plays.js'
import { partlySecret } from '../../playbook/plays.js'
import { staticScopes } from '../../playbook/read/static-scope.js'
import { createRedactor, type Redactor } from '../../secrets/redact.js'
import { maskText } from '../../secrets/rule/in-text.js'
import { Secret } from '../../secrets/secret.js'
import { formatPosition } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { extraLayer } from '../../vars/extra.js'
import { type Layer, type LayerName, layerDocs, type Variable } from '../../vars/layers.js'
import { magicVariables } from '../../vars/magic.js'
import type { HostScope } from '../../vars/scope.js'
import { parseArguments } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import {
  type CommandContext,
  inventorySources,
  openVaultFiles,
  pythonFor,
  readInventories,
  reportDiagnostics,
} from './options.js'
import { toPythonJson } from './python.js'

/**
 * Implements `tsplay explain`, which has two forms.
 *
 * `-i … HOST NAME [PLAYBOOK]` prints a variable's value on a host, the definition that wins, and those that it overrides.
 * With a playbook, it also considers the play variables and the adjacent variable files, and lists each role that sees a
 * different value. `--role` selects one role, and `-e` adds extra variables.
 *
 * `CODE` explains the code of an error or warning.
 * @throws InputError
 */
export async function explainCommand(argv: readonly string[], context: CommandContext): Promise<ExitCode> {
  const { values, positionals } = parseArguments('tsplay explain', argv, commandOptions.explain)
  const [pattern, name, playbook, ...rest] = positionals
  if (pattern !== undefined && Object.hasOwn(diagnosticCodes, pattern) && name === undefined) {
    context.stdout.write(explainCode(diagnosticCodes[pattern as keyof typeof diagnosticCodes]))
    return exitCodes.ok
  }
  if (pattern === undefined || name === undefined || rest.length > 0)
    throw usage(
      'give a host and a variable, or the code of an error',
      'tsplay explain -i inventory.yaml HOST VARIABLE [PLAYBOOK [--role ROLE]], or tsplay explain undefined-variable',
    )
  const redactor = createRedactor()
  const files = await openVaultFiles(values, context, redactor)
  const given = {
    extraVarSources: values['extra-vars'] ?? [],
    templateExtraVars: values['template-extra-vars'] ?? false,
  }
  const { extraVars, warnings } = withExtraVars({ ...given, extraVars: new Map(), warnings: [] }, files)
  reportDiagnostics(warnings, context)
  const { inventory, plays } = await load(values.inventory ?? [], playbook, extraVars, { ...context, files })
  const [host, ...others] = resolvePattern(inventory, pattern)
  if (host === undefined || others.length > 0)
    throw usage(`${pattern} matches ${others.length > 0 ? 'more than one host' : 'no host'}`)
  // A variable is a secret if any play says so.
  const secrets = new Set(plays.flatMap((play) => [...play.secrets]))
  const views = plays.flatMap(({ layers, nodes, handlers }) => {
    const scope = staticScopes(inventory, [...layers, extraLayer(extraVars)])(host)
    const inRoles = rolesOf([...nodes, ...handlers]).map((each) => ({
      role: each.role,
      scope: scope.extend(each.layers),
    }))
    return [{ role: undefined, scope }, ...inRoles]
  })
  const wanted = values.role === undefined ? views : filterByRole(values.role, views)
  const texts = new Map<string, string>()
  for (const { role, scope } of wanted) {
    const text = describe(name, scope, secrets, redactor)
    if (text !== undefined && !texts.has(text))
      texts.set(text, role === undefined ? text : `role ${role}:\n${text}`)
  }
  context.stdout.write(
    texts.size > 0 ? [...texts.values()].join('\n') : describeMagicOrUndefined(host, name, wanted[0]!.scope),
  )
  return exitCodes.ok
}

/** Formats the documentation of a code as plain text. */
function explainCode({ meaning, solution, files, options, prints }: CodeDoc): string {
  const text = `${meaning}\n${solution}`.replace(/\[([^\]]+)\]\(([^)]+)\)/g, '$1 (docs/$2)')
  const example = Object.entries(files).map(
    ([name, lines]) => `\n${name}:\n${lines.replace(/^(?=.)/gm, '  ')}`,
  )
  return `${text}\n${example.join('')}\n${options ? `With ${options}:\n` : ''}${prints}\n`
}

/** Returns the role name and the role-level layers of each task that belongs to a role. */
function rolesOf(nodes: readonly PlanNode[]): { role: string; layers: readonly Layer[] }[] {
  return nodes.flatMap(tasksOf).flatMap(({ role, layers }) => {
    const ownLayers = layers.filter((layer) => roleLayers.has(layer.name))
    return role ? [{ role: role.name, layers: ownLayers }] : []
  })
}

const roleLayers: ReadonlySet<LayerName> = new Set([
  'role-defaults',
  'role-vars',
  'role-params',
  'include-params',
])

function filterByRole<View extends { readonly role: string | undefined }>(
  role: string,
  views: readonly View[],
): View[] {
  const found = views.filter((view) => view.role === role)
  if (found.length > 0) return found
  const known = views.flatMap((view) => view.role ?? [])
  const suggestion = didYouMean(role, known)
  throw usage(
    `--role: no play has a task of the role ${role}`,
    suggestion
      ? `did you mean ${suggestion}?`
      : known.length > 0
        ? `roles: ${[...new Set(known)].join(', ')}`
        : 'name a playbook',
  )
}

type PlayVariables = Pick<Play, 'layers' | 'secrets' | 'nodes' | 'handlers'>

/** Loads the inventory and the plays. Without a playbook, it returns one play that has no variables. */
async function load(
  sources: readonly string[],
  playbook: string | undefined,
  extraVars: ReadonlyMap<string, unknown>,
  context: CommandContext & { readonly files: Files },
): Promise<{ inventory: Inventory; plays: readonly PlayVariables[] }> {
  if (playbook === undefined)
    return {
      inventory: readInventories(sources, context, context.files),
      plays: [{ layers: [], secrets: new Set(), nodes: [], handlers: [] }],
    }
  const { plan } = loadPlan({
    inventories: inventorySources(sources, context.cwd),
    playbooks: [playbook],
    extraVars,
    files: context.files,
    cwd: context.cwd,
    python: pythonFor(context.files, context.cwd),
  })
  return plan
}

/** Formats a variable's value and definitions. Returns undefined if the scope does not define it. */
function describe(
  name: string,
  scope: HostScope,
  secrets: ReadonlySet<string>,
  redactor: Redactor,
): string | undefined {
  const found = scope.explain(name)
  if (!found) return undefined
  const isHidden = secrets.has(name) || [found.winner, ...found.overridden].some(isVaulted)
  const value = (text: () => string): string =>
    isHidden ? '(secret)' : redactor.text(secrets.has(`${name}${partlySecret}`) ? maskText(text()) : text())
  // Deduplicate by location, because a role that is loaded several times defines its variables each time.
  const overridden = new Map(found.overridden.map((variable) => [formatOrigin(variable), variable]))
  overridden.delete(formatOrigin(found.winner))
  const lines = [
    `${name} = ${value(() => currentValue(name, scope))}`,
    `  set by ${formatOrigin(found.winner)}`,
    ...[...overridden].map(
      ([origin, variable]) => `  hides ${origin}: ${value(() => formatRawValue(variable))}`,
    ),
  ]
  return `${lines.join('\n')}\n`
}

const isVaulted = ({ value: { written } }: Variable): boolean =>
  JSON.stringify(written ?? null).includes('$ANSIBLE_VAULT;')

function describeMagicOrUndefined(host: string, name: string, scope: HostScope): string {
  const isMagic = Object.hasOwn(magicVariables, name)
  const doc = isMagic ? magicVariables[name as keyof typeof magicVariables] : undefined
  if (doc && name !== 'hostvars' && scope.lookup(name))
    return `${name} = ${currentValue(name, scope)}\n  set by tsplay: ${doc}\n`
  if (doc) return `${name} is set by tsplay: ${doc}\n`
  const suggestion = didYouMean(name, scope.names())
  throw usage(`nothing defines ${name} for ${host}`, suggestion && `did you mean ${suggestion}?`)
}

function currentValue(name: string, scope: HostScope): string {
  try {
    const value = scope.lookup(name)?.value
    return value instanceof Secret ? '(secret)' : indented(value)
  } catch (error) {
    if (error instanceof EvaluationError) return `(only known during a run: ${error.message})`
    throw error
  }
}

function formatRawValue({ value }: Variable): string {
  const written = value.constant ? value.constant.value : value.written
  return written instanceof Secret ? '(secret)' : indented(written)
}

function indented(value: unknown): string {
  return typeof value === 'object' && value !== null
    ? toPythonJson(value, '  ')
    : (JSON.stringify(value) ?? 'undefined')
}

function formatOrigin({ origin }: Variable): string {
  const { layer, span, note } = origin
  const location = span ? `${formatPosition(span)}, ` : ''
  return `${location}${note ? `${note}, ` : ''}${layer} (${layerDocs[layer]})`
}
