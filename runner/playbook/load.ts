import { dirname, resolve } from 'node:path'
import { type Diagnostic, InputError } from '../errors.js'
import { exitCodes } from '../exit-codes.js'
import { namesOf } from '../expression/compiled.js'
import { loadInventory } from '../inventory/index.js'
import { findRoleCopies, versionOfRole } from '../library/copies.js'
import { shippedDigest } from '../library/digest.js'
import { loadLibrary } from '../library/load.js'
import { shippedFolder } from '../library/shipped-folder.js'
import type { Library } from '../modules/library.js'
import { createPython, type Python } from '../python/index.js'
import type { Files } from '../syntax/files.js'
import { extraLayer } from '../vars/extra.js'
import type { Layer } from '../vars/layers.js'
import { checkRoleCopy } from './check/copies.js'
import { allTasks, checkPlan, tasksOf } from './check/index.js'
import { inventoryLayers } from './check/inventory.js'
import { runChecks } from './check/role-checks.js'
import { outlineOf } from './check/run-outline.js'
import { strictly } from './check/strict.js'
import { checkTextTags, checkVariableTags } from './check/text-tags.js'
import { checkVarsOfFirstPlaybook, checkVarsOfProject } from './check/unread-vars.js'
import { dialectOf } from './dialect.js'
import type { Plan, PlayDefaults } from './plays.js'
import type { Deferral, Reader } from './read/context.js'
import { summarized } from './read/deferred/shipped-includes.js'
import { readDirective } from './read/include/include.js'
import { isShipped } from './read/language.js'
import { readEntryPoint } from './read/playbook.js'
import { playbookFiles } from './read/role/find.js'
import { withVarsDirs, withVarsOfPlays } from './vars-directories.js'

export interface PlanOptions {
  /** Inventory paths or inline `host,` lists. */
  readonly inventories: readonly string[]
  readonly playbooks: readonly string[]
  readonly extraVars: ReadonlyMap<string, unknown>
  /** The names of the extra variables that come from `-e @FILE`. */
  readonly extraVarsOfFiles?: ReadonlySet<string> | undefined
  readonly files: Files
  /** The base directory for relative paths. */
  readonly cwd: string
  /** The search paths for roles and collections, from Ansible's settings. */
  readonly rolePaths?: readonly string[]
  readonly collectionPaths?: readonly string[]
  readonly playDefaults?: PlayDefaults | undefined
  /** Matches the files to skip in an inventory directory. Replaces the default list of extensions. */
  readonly ignoredInventories?: RegExp | undefined
  readonly precedence?: readonly string[] | undefined
  /** Whether includes in shipped playbooks may be loaded lazily, when a host reaches them. */
  readonly allowDeferral?: boolean
  /** Pass this to control when the Python helper is closed. By default it starts on demand and exits with this process. */
  readonly python?: Python
  /** Receives the plan before it is checked, even if parts of it failed to load. */
  readonly onRead?: (plan: Plan) => void
}

/**
 * Caches file reads, so that each path yields the same object and keeps its detected language. Existence checks are cached
 * only until `stopCaching` is called, because tasks may create files that are loaded at run time.
 */
function cacheFileLookups(files: Files): { readonly files: Files; stopCaching(): void } {
  const lookUps = new Map<string, boolean>()
  let isCaching = true
  const cached =
    (kind: 'isFile' | 'isDirectory') =>
    (path: string): boolean => {
      const key = `${kind} ${path}`
      const known = isCaching ? lookUps.get(key) : undefined
      const result = known ?? files[kind](path)
      if (isCaching) lookUps.set(key, result)
      return result
    }
  const texts = new Map<string, ReturnType<Files['read']>>()
  const read: Files['read'] = (path) => texts.getOrInsertComputed(path, () => files.read(path))
  return {
    files: { ...files, read, isFile: cached('isFile'), isDirectory: cached('isDirectory') },
    stopCaching() {
      isCaching = false
      lookUps.clear()
    },
  }
}

/** The search path for playbooks: the current directory, `./playbooks`, then the shipped playbooks. */
export const playbookFolders = (cwd: string, files: Files): string[] => [
  cwd,
  resolve(cwd, 'playbooks'),
  shippedFolder('playbooks', files),
]

function findPlaybook(name: string, options: PlanOptions, report: (diagnostic: Diagnostic) => void): string {
  const folders = playbookFolders(options.cwd, options.files)
  const path = [
    ...folders.map((dir) => resolve(dir, name)),
    ...playbookFiles(name, options.cwd, options.collectionPaths ?? []),
  ].find((file) => options.files.isFile(file))
  if (!path)
    report({
      code: 'missing-file',
      message: `no playbook '${name}'`,
      hint: `looked in ${folders.join(', ')}`,
    })
  return path ?? ''
}

interface LoadOptions extends PlanOptions {
  readonly python: Python
  /** The project's copies of shipped roles. */
  readonly copies: readonly string[]
}

/** @throws InputError if one of these copies does not fit. Other errors would only follow from that. */
function refuseCopies(copies: readonly string[], files: Files, others: readonly Diagnostic[] = []): void {
  const refusals = [...others, ...copies.flatMap((path) => checkRoleCopy(path, files))]
  if (refusals.length > 0) throw new InputError(refusals)
}

function loadProjectLibrary(options: LoadOptions): Library {
  try {
    return loadLibrary(options)
  } catch (error) {
    const paths = error instanceof InputError ? error.diagnostics.map(({ span }) => span?.file.path) : []
    refuseCopies(
      options.copies.filter((copy) => paths.some((path) => path?.startsWith(`${copy}/`))),
      options.files,
    )
    throw error
  }
}

export interface LoadedPlan {
  readonly plan: Plan
  readonly warnings: readonly Diagnostic[]
}

/**
 * Loads and validates the playbooks, roles and inventories of a run.
 * @throws InputError with all errors found
 */
export function loadPlan(given: PlanOptions): LoadedPlan {
  const options = { ...given, python: given.python ?? createPython(given), copies: findRoleCopies(given) }
  const projectLibrary = loadProjectLibrary(options)
  const library = {
    ...projectLibrary,
    functions: { ...projectLibrary.functions, plugins: options.python.jinja },
  }
  // The code and the variables of a copy may not fit the tasks that the build has checked.
  if (!options.allowDeferral || !areShipped(options) || options.copies.length > 0)
    return loadWithLibrary(options, library)
  const root = `${dirname(shippedFolder('playbooks', options.files))}/`
  // The build-time summaries are stale if the shipped roles were edited after the build.
  if (shippedDigest(root) !== summarized.digest) return loadWithLibrary(options, library)
  try {
    const loaded = loadWithLibrary(options, library, root)
    if (!loaded.warnings.some(({ code }) => code === 'unused-variable' || code === 'bad-argument'))
      return loaded
  } catch (error) {
    if (!(error instanceof InputError) || error.diagnostics.some(isAboutSize)) throw error
  }
  // The problem may be caused by a deferred include, so load everything to be sure.
  return loadWithLibrary(options, library)
}

/** Whether all playbooks are shipped with tsplay. */
function areShipped(options: PlanOptions): boolean {
  const folder = shippedFolder('playbooks', options.files)
  return options.playbooks.every((name) =>
    findPlaybook(name, options, () => undefined).startsWith(`${folder}/`),
  )
}

/** @param root the package directory; if given, includes under it may be deferred */
function loadWithLibrary(options: LoadOptions, library: Library, root?: string): LoadedPlan {
  const found: Diagnostic[] = []
  const seenKeys = new Set<string>()
  const report = (diagnostic: Diagnostic): void => {
    const key = keyOf(diagnostic)
    if (!seenKeys.has(key)) found.push(diagnostic)
    seenKeys.add(key)
  }
  let id = 0
  const { files, stopCaching } = cacheFileLookups(options.files)
  const extraVars = extraLayer(options.extraVars)
  const reader: Reader = {
    files,
    report,
    cwd: options.cwd,
    extraVars,
    rolePaths: [
      ...(options.rolePaths ?? []),
      resolve(options.cwd, 'roles'),
      shippedFolder('roles', options.files),
    ],
    shipped: [shippedFolder('roles', options.files), shippedFolder('playbooks', options.files)],
    collectionPaths: [...(options.collectionPaths ?? []), resolve(options.cwd, 'collections')],
    library,
    python: options.python,
    roles: new Map(),
    usedRoles: new Set(),
    checks: new Map(),
    headers: [],
    textTags: [],
    definedNames: new Set(),
    checkLate: ({ children, exposes }, late) =>
      checkTextTags(children.flatMap(tasksOf), exposes, dirname(playbooks[0]!.path), late),
    playDefaults: options.playDefaults,
    readDirective,
    nextId: () => ++id,
  }
  const playbooks = options.playbooks
    .map((name) => ({ name, path: findPlaybook(name, options, report) }))
    .filter(({ path }) => path !== '')
  for (const { path } of playbooks) options.python.ansible.addFolder(dirname(path), 'playbook')
  for (const dir of new Set(playbooks.map(({ path }) => resolve(dirname(path), 'callback_plugins'))))
    if (files.isDirectory(dir))
      report({
        code: 'option',
        severity: 'warning',
        message: `tsplay does not run the callback plugins in ${dir}`,
      })
  const inventoryProblems = new Set<Diagnostic>()
  const inventory = loadInventory({
    sources: options.inventories,
    ignored: options.ignoredInventories,
    precedence: options.precedence,
    files: options.files,
    report: (diagnostic) => {
      inventoryProblems.add(diagnostic)
      report(diagnostic)
    },
    plugins: options.python.inventory,
    playbookDir: playbooks[0] && dirname(playbooks[0].path),
  })
  // Checking the hosts that were read so far would take minutes.
  const tooLarge = [...inventoryProblems].find(isAboutSize)
  if (tooLarge) throw new InputError([tooLarge])
  const deferral: Deferral | undefined =
    root === undefined
      ? undefined
      : { root, neededNames: neededBy([extraVars, ...inventoryLayers(inventory)]) }
  const plays = playbooks.flatMap(({ name, path }, index) =>
    readEntryPoint(path, { ...reader, deferral, inventory }, index === 0 ? inventory : undefined).map(
      (play) => withVarsDirs({ ...play, playbook: name }, dirname(playbooks[0]!.path), dirname(path)),
    ),
  )
  // A project that uses nothing of tsplay's may give its roles any names.
  const usesShipped = [...reader.usedRoles].some((path) => isShipped(path, reader))
  refuseCopies(
    options.copies.filter(
      (path) => usesShipped || (reader.usedRoles.has(path) && versionOfRole(path, files)),
    ),
    files,
    found.filter(({ code }) => code === 'role-copy'),
  )
  const plan: Plan = {
    plays,
    inventory: withVarsOfPlays(inventory, plays, files),
    playbooks: options.playbooks,
    library,
    configures: reader.headers.some(({ configures }) => configures),
  }
  options.onRead?.(plan)
  const hasInventory = options.inventories.length > 0
  // Stop here: an unreadable file may define variables, and the resulting follow-up errors would hide the real cause.
  if (found.some(isUnreadable)) throw new InputError(found)
  const playbookOptions = new Set(reader.headers.flatMap(({ options }) => [...options.keys()]))
  const used = checkPlan(plan, { ...options, playbookOptions, files, hasInventory, report })
  if (playbooks[0]) checkVarsOfFirstPlaybook(plan, dirname(playbooks[0].path), options.cwd, reader)
  if (hasInventory && areShipped(options)) checkVarsOfProject(plan, used, options.cwd, reader)
  const outline = outlineOf(plan, reader, used)
  if (hasInventory) runChecks(plan, reader, outline, found)
  const sources = playbooks.flatMap(({ path }) => files.read(path) ?? [])
  const layers = [...inventoryLayers(inventory), ...plays.flatMap((play) => play.layers)]
  const ofHosts = plays.flatMap((play) => play.varsFilesOfHosts.flatMap(({ possible }) => possible))
  const prompted = plays.flatMap(({ prompts }) => prompts.map(({ name }) => name))
  for (const name of prompted) reader.definedNames.add(name)
  checkTextTags(
    plays.flatMap(allTasks),
    [extraVars, ...layers, ...ofHosts],
    dirname(playbooks[0]?.path ?? '.'),
    reader,
  )
  checkVariableTags(sources, [...layers, ...ofHosts], outline.userReads, reader)
  stopCaching()
  const diagnostics = plan.configures ? found.map((one) => strictly(one, inventoryProblems.has(one))) : found
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity !== 'warning')
  // A pattern that matches no host has a dedicated exit code.
  const onlyPatternErrors = errors.every((diagnostic) => diagnostic.code === 'pattern')
  if (errors.length > 0)
    throw new InputError(diagnostics, onlyPatternErrors ? exitCodes.noHosts : exitCodes.badInput)
  const allKeepFloats = sources.every((file) => dialectOf(file && { file }).keepsFloats)
  const isHarmless = (one: Diagnostic) =>
    isWholeFloat(one) && (dialectOf(one.span).keepsFloats || (allKeepFloats && inventoryProblems.has(one)))
  return { plan, warnings: found.filter((one) => !isHarmless(one)) }
}

const isAboutSize = ({ message }: Diagnostic): boolean =>
  /^this is too long: |more than \d+ hosts in all$/.test(message)

/** Whether the diagnostic is about a float such as `8.0`, which Jinja prints unchanged. */
const isWholeFloat = ({ code, span }: Diagnostic): boolean =>
  code === 'yaml-trap' && span !== undefined && /^\d+\.0$/.test(span.file.text.slice(span.start, span.end))

/** Returns the names that the variables in these layers reference. */
const neededBy = (layers: readonly Layer[]): string[] => [
  ...namesOf(layers.flatMap(({ vars }) => [...vars.values()].map(({ value }) => value))),
]

export function isUnreadable({ code, severity }: Diagnostic): boolean {
  return severity !== 'warning' && ['yaml', 'missing-role', 'cycle'].includes(code)
}

/** The key for deduplicating diagnostics. A role that is used twice is read twice, but its errors are reported once. */
function keyOf({ message, span }: Diagnostic): string {
  return JSON.stringify([message, span?.file.path, span?.start, span?.end])
}
