import { dirname, extname, join, resolve } from 'node:path'
import type { Report } from '../errors.js'
import { constant } from '../expression/index.js'
import { type SourceFile, withholdValues } from '../source.js'
import type { Files } from '../syntax/files.js'
import { lineEndProblem } from '../syntax/line-ends.js'
import { entryOf } from '../syntax/read.js'
import { parseYaml } from '../syntax/yaml.js'
import { readVariableSource } from '../vars/load.js'
import { addChild, addHost, copyDraft, createDraft, type Draft, finish } from './builder.js'
import { readHostKey } from './host-key.js'
import { readIniInventory } from './ini-source.js'
import type { Addition, Inventory, LoadedInventory } from './inventory.js'
import { type InventoryPlugins, readPlugin, readVarsPlugins } from './plugin-source.js'
import { isProgram, readListing, readProgram, readTerraform } from './program.js'
import { RangeSyntaxError } from './ranges.js'
import { terraformIn } from './terraform.js'
import { readVarsFolders } from './vars-files.js'
import { createInventory } from './view.js'
import { readYamlInventory } from './yaml-source.js'

export interface InventoryOptions {
  /** The `-i` values in order: files, directories, or comma-separated host lists (`host1,host2,`). */
  readonly sources: readonly string[]
  /** Matches the files to skip in a directory. Replaces the default list of extensions. */
  readonly ignored?: RegExp | undefined
  /** Ansible's `precedence` setting. */
  readonly precedence?: readonly string[] | undefined
  readonly files: Files
  readonly report: Report
  /** The playbook's directory, whose `group_vars` and `host_vars` also apply. */
  readonly playbookDir?: string | undefined
  /** The absolute directories of later and imported playbooks. */
  readonly otherPlaybookDirs?: readonly string[]
  readonly plugins?: InventoryPlugins | undefined
}

/**
 * Loads all sources into one inventory. If several define the same key, the later one wins.
 * A missing or unusable source is reported as an error, never skipped.
 */
export function loadInventory(options: InventoryOptions): LoadedInventory {
  const { sources, files, report } = options
  const draft = createDraft()
  const dirs: string[] = []
  for (const source of sources) {
    if (source.includes(',') && !files.isFile(source)) readHostList(source, draft, report)
    else dirs.push(readPath(source, draft, options))
  }
  return assemble(draft, dirs, options)
}

/**
 * Builds the inventory from the draft and the adjacent `group_vars` and `host_vars`.
 * @param isCopy whether the draft belongs to one run. The loaded one stays as it is, because several runs may start from it
 */
function assemble(
  draft: Draft,
  dirs: readonly string[],
  options: InventoryOptions,
  isCopy = false,
): LoadedInventory {
  const { files, report, playbookDir, otherPlaybookDirs = [] } = options
  const { hosts, groups } = finish(draft, report)
  const varsContext = { hosts, groups, files, report }
  const inventoryVars = [...new Set(dirs)].map((dir) => readVarsFolders(dir, 'inventory', varsContext))
  const isRead = (dir: string): boolean => !options.precedence && dirs.some((each) => resolve(each) === dir)
  const first = playbookDir === undefined ? [] : [resolve(playbookDir)]
  const playbookVars = new Map(
    [...new Set([...first, ...otherPlaybookDirs])]
      .filter((dir) => !isRead(dir))
      .map((dir) => [dir, readVarsFolders(dir === first[0] ? playbookDir! : dir, 'playbook', varsContext)]),
  )
  const places = [
    ...[...new Set(dirs)].map((dir) => [dir, 'inventory'] as const),
    ...first.filter((dir) => !isRead(dir)).map((dir) => [dir, 'playbook'] as const),
  ]
  const pluginVars = readVarsPlugins(places, varsContext, options)
  const views = new Map<string, Inventory>()
  const beside: LoadedInventory['beside'] = (wanted = first) => {
    const chosen = wanted === 'all' ? [...playbookVars.keys()] : wanted.filter((dir) => playbookVars.has(dir))
    return views.getOrInsertComputed(chosen.join('\0'), () => {
      const folders = [...inventoryVars, ...chosen.map((dir) => playbookVars.get(dir)!), ...pluginVars]
      return createInventory(
        hosts,
        groups,
        folders,
        resolve(dirs[0] ?? '.'),
        draft.origins,
        options.precedence,
      )
    })
  }
  return {
    ...beside(first),
    beside,
    withPlaybookDirs: (others) => assemble(draft, dirs, { ...options, otherPlaybookDirs: others }),
    grown(additions, laterReport) {
      const own = isCopy ? draft : copyDraft(draft)
      for (const addition of additions) addTo(own, addition)
      return assemble(own, dirs, { ...options, report: laterReport }, true)
    },
    reread: (laterReport) => loadInventory({ ...options, report: laterReport }),
  }
}

function addTo(draft: Draft, { host, groups, parents, vars }: Addition): void {
  const draftHost = draft.hosts.get(host) ?? addHost(draft, 'all', host)
  for (const group of groups) {
    const isNew = !draft.groups.has(group)
    for (const parent of parents.length > 0 ? parents : ['all'])
      if (isNew || parent !== 'all') addChild(draft, parent, group)
    addHost(draft, group, host)
  }
  for (const [name, value] of vars)
    draftHost.vars.set(name, {
      value: constant(value),
      origin: { layer: 'inventory-host-vars', note: 'add_host' },
    })
}

function readHostList(source: string, draft: Draft, report: Report): void {
  const file: SourceFile = { path: '-i', text: source }
  let next = 0
  for (const piece of source.split(',')) {
    const item = piece.trim()
    const start = next + piece.length - piece.trimStart().length
    const span = { file, start, end: start + item.length }
    next += piece.length + 1
    if (item === '') continue
    try {
      const { names, port } = readHostKey(item, draft.ranges)
      for (const name of names) {
        const { vars } = addHost(draft, 'ungrouped', name)
        if (port !== undefined) vars.set('ansible_port', portVariable(port, span))
      }
    } catch (error) {
      if (!(error instanceof RangeSyntaxError)) throw error
      report({ code: 'inventory', message: `-i ${source}: ${error.message}` })
    }
  }
}

/** Loads a file, or all files in a directory. Returns the directory in which to look for `group_vars`. */
function readPath(source: string, draft: Draft, options: InventoryOptions): string {
  const { files, report } = options
  if (!files.isDirectory(source)) {
    readFile(source, draft, options)
    return dirname(source)
  }
  const found = inventoryFiles(source, files, options.ignored)
  if (found.length === 0)
    report({ code: 'inventory', message: `the directory ${source} contains no inventory` })
  for (const path of found) readFile(path, draft, options)
  return source
}

/** Names that are always skipped in an inventory directory. Terraform state backups are skipped because they list old hosts. */
const ignoredNames = /^\.|^(?:host_vars|group_vars|vars_plugins)$|\.tfstate(?:\.\d+)?\.backup$/
export const ignoredEndings = /(?:~|\.(?:pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry))$/

/** Lists the inventory files in a directory and its subdirectories, sorted by name. */
function inventoryFiles(dir: string, files: Files, ignored = ignoredEndings): string[] {
  const entries = (files.list(dir) ?? []).filter(
    ({ name }) => !ignoredNames.test(name) && !ignored.test(name),
  )
  return entries
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap(({ name, isDirectory }) =>
      isDirectory ? inventoryFiles(join(dir, name), files, ignored) : [join(dir, name)],
    )
}

function readFile(path: string, draft: Draft, options: InventoryOptions): void {
  readSource(path, draft, options)
  for (const name of draft.hosts.keys()) if (!draft.origins.has(name)) draft.origins.set(name, resolve(path))
}

function readSource(path: string, draft: Draft, options: InventoryOptions): void {
  const { files, report } = options
  const cachedOutput = files.inventoryAnswers?.get(resolve(path))
  if (cachedOutput) {
    readListing(cachedOutput, path, files, draft, report)
    return
  }
  if (isProgram(path, files)) {
    readProgram(path, files, draft, report)
    return
  }
  const file = withholdValues(readVariableSource(path, files))
  if (!file) {
    const hint = 'a list of hosts needs a comma: -i host1,'
    report({ code: 'missing-file', message: `there is no inventory ${path}`, hint })
    return
  }
  if (file.text.startsWith('#!') && files.isExecutable) {
    const hint = `make it executable: chmod +x ${path}`
    report({ code: 'inventory', message: `${path} is not executable`, hint })
    return
  }
  if (extname(path) === '.toml') {
    const hint = `convert it: ansible-inventory -i ${path} --list --yaml --export`
    report({
      code: 'inventory',
      message: `the inventory ${path} is in TOML, which tsplay does not read`,
      hint,
    })
    return
  }
  const terraform = terraformIn(file.text)
  const lineEnds = lineEndProblem(file, 'inventory')
  if (lineEnds) report(lineEnds)
  else if (terraform) readTerraform(terraform, path, files, draft, report)
  else if (isIni(file)) readIniInventory(file, draft, report)
  else readYamlFile(file, draft, options)
}

function readYamlFile(file: SourceFile, draft: Draft, options: InventoryOptions): void {
  const { report } = options
  let errors = 0
  const root = parseYaml(file, (diagnostic) => {
    if (diagnostic.severity !== 'warning') errors++
    report(diagnostic)
  })
  const plugin = root?.kind === 'mapping' ? entryOf(root, 'plugin') : undefined
  if (plugin?.value.kind === 'scalar' && plugin.value.value !== null)
    readPlugin(String(plugin.value.value), plugin.keySpan, draft, options)
  else if (root) readYamlInventory(root, draft, report)
  else if (errors === 0) report({ code: 'inventory', message: `the inventory ${file.path} is empty` })
}

/**
 * Detects the INI format from the extension and the first line. Ansible tries YAML and then INI. Deciding up front lets
 * errors be reported in terms of the right format.
 */
function isIni({ path, text }: SourceFile): boolean {
  const first = /^[^\S\r\n]*[^#;\s][^\n]*/m.exec(text)?.[0] ?? ''
  const ending = extname(path)
  if (/^\.(?:ya?ml|json)$/.test(ending))
    return /^\[[\w.-]+(?::(?:vars|children))?\]\s*(?:[#;].*)?$/.test(first)
  const looksLikeYaml = /^\s*(?:---|%YAML|\{|(?:"[^"]*"|'[^']*'|[^\s=[\]"']+)\s*:(?:\s|$))/.test(first)
  return first !== '' && !looksLikeYaml
}

function portVariable(port: number, span: { file: SourceFile; start: number; end: number }) {
  return { value: constant(port, span), origin: { layer: 'inventory-host-vars', span } } as const
}
