import { dirname, resolve } from 'node:path'
import type { Span } from '../../../source.js'
import type { MappingEntry, MappingNode, Node } from '../../../syntax/node.js'
import { asBoolean, asMapping, toPlain } from '../../../syntax/read.js'
import type { Layer } from '../../../vars/layers.js'
import { dialectOf } from '../../dialect.js'
import type { Include, Included, PlanNode, Task } from '../../plays.js'
import {
  type ParseContext,
  type Reader,
  type RoleExports,
  readValue,
  recordErrors,
  staticContext,
  withErrorsAsWarnings,
} from '../context.js'
import { findSummary } from '../deferred/summary.js'
import { exposeRole, importRole } from '../imports.js'
import { extendContext, inheritKeywords } from '../inherit.js'
import { isLoop } from '../keywords.js'
import { decided } from '../possible-values.js'
import { roleFolder } from '../role/find.js'
import { readRole } from '../role/role.js'
import { staticText } from '../static-text.js'
import { checkFields, checkKeys, nodeOf } from '../structure.js'
import { ownLayers, readTaskFile, taskFrame } from '../tasks.js'
import { bindToInclude } from './apply.js'
import { toMappingForm, withArgs, withRoleAsName } from './arguments.js'
import { readComputedAction } from './computed-action.js'
import { isInherited, takesKeyword } from './keywords.js'
import { memoizeRead, type Names, placeholderAction, readLate } from './late.js'

/** The parsed arguments of an import or include. */
interface Request {
  readonly isRole: boolean
  readonly names: readonly (readonly [string, Node])[]
  readonly apply: MappingNode | undefined
  readonly isPublic: boolean | undefined
  /** Whether the role's argument spec is validated before its first task. */
  readonly isValidated: boolean
  /** Whether the role runs again on a host that already ran it (`allow_duplicates`). */
  readonly allowDuplicates: boolean
  /** The `vars` passed to the role. Invocations with different variables are not duplicates. */
  readonly vars: unknown
  readonly layer?: Layer | undefined
  readonly span: Span
}

/** The arguments of `import_role` and `include_role`. They match the documentation in directives.ts. */
export const roleNames = ['name', 'tasks_from', 'vars_from', 'defaults_from', 'handlers_from']
export const roleFlags = ['public', 'allow_duplicates', 'rolespec_validate']

/** Parses an import or include. An import is inlined, while an include becomes a node with its own `when` and `loop`. */
export function readDirective(
  name: string,
  entry: MappingEntry,
  mapping: MappingNode,
  context: ParseContext,
  reader: Reader,
): PlanNode[] {
  if (name === 'action') return [readComputedAction(entry, mapping, context, reader)]
  const isImport = name.startsWith('import_')
  checkDirective(name, entry, mapping, isImport, reader)
  const remaining = decided(mapping, reader)
  if (!remaining) return []
  const written = readRequest(name, entry, mapping, reader)
  if (!written) return []
  // In Ansible, the `vars` of a block override those of an enclosing import.
  const importLayer = dialectOf(mapping.span).hasAnsiblePrecedence ? 'block-vars' : 'task-vars'
  // An include keeps its condition, because one without a condition is never deferred.
  const frame = isImport
    ? taskFrame(remaining, context, reader, importLayer)
    : taskFrame(mapping, context, reader, 'include-params')
  const request = { ...written, layer: frame.layers[context.layers.length] }
  if (isImport) {
    const inner = extendContext(context, {
      keywords: { ...frame.keywords, notify: frame.notify },
      layers: frame.layers,
    })
    const names = staticNames(request, inner, reader)
    return names ? [...readNow(request, names, inner, true, reader).children] : []
  }
  return [readInclude(name, request, frame, context, reader)]
}

/** Reports keywords that would have no effect here. An include passes keywords to its tasks only through `apply`. */
function checkDirective(
  name: string,
  entry: MappingEntry,
  mapping: MappingNode,
  isImport: boolean,
  reader: Reader,
): void {
  const control = nodeOf(mapping, 'loop_control')
  for (const { key, keySpan } of control?.kind === 'mapping' ? control.entries : [])
    if (key === 'pause' || key === 'break_when')
      reader.report({
        code: 'unsupported-key',
        message: `'${key}' cannot be used with '${name}'`,
        span: keySpan,
      })
  for (const { key, keySpan } of mapping.entries) {
    if (key === entry.key) continue
    if (isImport && isLoop(key))
      reader.report({
        code: 'structure',
        message: `'${name}' is read before the run and cannot loop`,
        span: keySpan,
        hint: `use include_${name.slice('import_'.length)}`,
      })
    else if (!takesKeyword(name, key, keySpan))
      reader.report({
        code: 'unsupported-key',
        message: `'${key}' cannot be used with '${name}'`,
        span: keySpan,
        hint: isInherited(key) ? `pass it on with apply: { ${key}: … }` : `set it on the included tasks`,
      })
  }
}

function readRequest(
  name: string,
  entry: MappingEntry,
  task: MappingNode,
  reader: Reader,
): Request | undefined {
  const isRole = name.endsWith('_role')
  const value = withArgs(toMappingForm(entry.value), nodeOf(task, 'args'), reader)
  const keys = isRole ? roleNames : ['file']
  if (value.kind !== 'mapping' && !isRole)
    return {
      isRole,
      names: [['file', value]],
      apply: undefined,
      isPublic: undefined,
      isValidated: true,
      allowDuplicates: true,
      vars: undefined,
      span: value.span,
    }
  const written = asMapping(value, `'${name}'`, reader.report)
  if (!written) return undefined
  const mapping = isRole ? withRoleAsName(written) : written
  const others = isRole ? roleFlags : []
  checkFields(
    mapping,
    [...keys, ...others, ...(name.startsWith('include_') ? ['apply'] : [])],
    `'${name}'`,
    reader,
  )
  const names = keys.flatMap((key) => {
    const node = nodeOf(mapping, key)
    return node ? [[key, node] as const] : []
  })
  if (names[0]?.[0] !== keys[0]) {
    reader.report({ code: 'structure', message: `'${name}' needs '${keys[0]}'`, span: value.span })
    return undefined
  }
  const apply = nodeOf(mapping, 'apply')
  const flag = (key: string): boolean | undefined => {
    const node = nodeOf(mapping, key)
    return node && asBoolean(node, `'${key}'`, reader.report)
  }
  const allowDuplicates = flag('allow_duplicates') ?? true
  if (!allowDuplicates && task.entries.some(({ key }) => isLoop(key)))
    reader.report({
      code: 'unsupported-key',
      message: `'allow_duplicates: false' cannot be used in a loop: every item includes the role again`,
      span: nodeOf(mapping, 'allow_duplicates')!.span,
    })
  const vars = nodeOf(task, 'vars')
  return {
    isRole,
    names,
    apply: apply && asMapping(apply, "'apply'", reader.report),
    isPublic: flag('public'),
    isValidated: flag('rolespec_validate') ?? true,
    allowDuplicates,
    vars: vars && toPlain(vars),
    span: names[0]![1].span,
  }
}

function staticNames(request: Request, inner: ParseContext, reader: Reader): Names | undefined {
  const hint = `${request.isRole ? 'include_role' : 'include_tasks'} can also use facts and results`
  const found = request.names.map(
    ([key, node]) =>
      [key, staticText(node, `'${key}' of an import`, staticContext(inner), reader, hint)] as const,
  )
  return found.every(([, text]) => text !== undefined) ? (Object.fromEntries(found) as Names) : undefined
}

/** Parses an include. It is loaded now if its name is constant and it is not recursive, otherwise when a host reaches it. */
function readInclude(
  name: string,
  request: Request,
  frame: Omit<Task, 'action'>,
  context: ParseContext,
  reader: Reader,
): Include {
  const isConditional =
    context.isConditional === true || frame.keywords.when.length > 0 || frame.loop !== undefined
  const applying = withApplyKeywords(
    request.apply,
    extendContext(context, { layers: frame.layers, isConditional }),
    reader,
  )
  const bound =
    request.apply && !frame.loop && dialectOf(request.span).evaluatesApplyOnce
      ? bindToInclude(applying.keywords, context.keywords, frame.id)
      : undefined
  const inner = bound ? extendContext(applying, { keywords: bound.keywords }) : applying
  const parts = request.names.map(([key, node]) => [key, readValue(node, reader)] as const)
  const task: Task = {
    ...frame,
    action: placeholderAction(
      name,
      parts.map(([, part]) => part),
    ),
  }
  const base = { kind: 'include' as const, task, order: task.order, applied: bound?.applied }
  const names = parts.every(([, part]) => part.constant)
    ? Object.fromEntries(parts.map(([key, part]) => [key, String(part.constant!.value)]))
    : undefined
  const summary = names && findSummary(frame, reader)
  if (summary) {
    for (const secret of summary.secrets) context.play.secrets.add(secret)
    for (const imported of summary.imports) exposeRole(imported, request.span, inner, reader)
    const read = memoizeRead(() =>
      readLate(reader, (late) => readIncluded(request, names, inner, { ...late, roles: reader.roles })),
    )
    return { ...base, children: [], exposes: [], secrets: [], load: { names: [], read, summary } }
  }
  if (names && !mustLoadLate(request, names, inner, reader)) {
    // Ansible loads an include only when a host reaches it, so errors in a conditional one are only warnings here.
    const isOptional = isConditional && dialectOf(request.span).defersErrors
    const { reader: eagerReader, errors } = recordErrors(isOptional ? withErrorsAsWarnings(reader) : reader)
    const included = readIncluded(request, names, inner, eagerReader)
    if (!isOptional || errors.length === 0) return { ...base, ...included }
  }
  const read = memoizeRead((values) =>
    readLate(reader, (late) => readIncluded(request, values, extendContext(inner, { chain: [] }), late)),
  )
  return { ...base, children: [], exposes: [], secrets: [], load: { names: parts, read } }
}

/** Adds the keywords and variables of `apply` to the context of the included tasks. */
function withApplyKeywords(
  apply: MappingNode | undefined,
  context: ParseContext,
  reader: Reader,
): ParseContext {
  if (!apply) return context
  checkKeys(apply, 'apply', reader)
  return extendContext(context, {
    keywords: inheritKeywords(apply, context.keywords, reader, staticContext(context)),
    layers: [...context.layers, ...ownLayers(apply, 'block-vars', reader)],
  })
}

/** Loads an include. Its roles export their variables and handlers only when a host reaches it. */
function readIncluded(request: Request, names: Names, inner: ParseContext, reader: Reader): Included {
  const exports: RoleExports = { layers: [], handlers: [] }
  const included = readNow(request, names, extendContext(inner, { exports }), false, reader)
  return { ...included, exposes: [...exports.layers, ...included.exposes], handlers: exports.handlers }
}

function readNow(
  request: Request,
  names: Names,
  inner: ParseContext,
  isImport: boolean,
  reader: Reader,
): Included {
  if (request.isRole) {
    const isPublic =
      request.isPublic ??
      (isImport && !(dialectOf(request.span).obeysPrivateRoleVars && reader.playDefaults?.hasPrivateRoles))
    const { span, isValidated } = request
    const invocation = {
      key: JSON.stringify(['include', names, request.vars]),
      again: request.allowDuplicates,
    }
    return importRole(
      { names, span, isPublic, isImport, isValidated, ask: invocation, vars: request.layer },
      inner,
      reader,
    )
  }
  const path = taskFile(names.file!, inner, reader)
  return { children: readTaskFile(path, request.span, inner, reader), exposes: [], secrets: [] }
}

/** Resolves a task file against the current directory, the role, the including files and finally the playbook. */
function taskFile(file: string, inner: ParseContext, reader: Reader): string {
  const roleDirs = inner.role ? [resolve(inner.role.path, 'tasks'), inner.role.path] : []
  const folders = [inner.dir, ...roleDirs, ...inner.chain.map(dirname).reverse(), inner.playbookDir]
  const path = folders.map((dir) => resolve(dir, file)).find((candidate) => reader.files.isFile(candidate))
  return path ?? resolve(inner.dir, file)
}

/** Whether loading must wait until run time. That applies to a recursive include, which only a run-time condition ends. */
function mustLoadLate(request: Request, names: Names, inner: ParseContext, reader: Reader): boolean {
  if (!request.isRole) return inner.chain.includes(taskFile(names.file!, inner, reader))
  // The role may be in a collection that no host needs, so look it up only when a host reaches the include.
  if (roleFolder(names.name!, inner, reader) === undefined)
    return inner.isConditional === true && dialectOf(request.span).defersErrors
  return inner.chain.includes(readRole(names.name!, request.span, inner, reader, names)?.tasks ?? '')
}
