import { dirname, resolve } from 'node:path'
import type { Inventory } from '../../inventory/inventory.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { asMapping } from '../../syntax/read.js'
import { parseYaml } from '../../syntax/yaml.js'
import { checkPlaybookCopy, isShippedPart } from '../check/copies.js'
import { readHeader } from '../header.js'
import { shortName } from './action-names.js'
import { type Reader, readValue } from './context.js'
import { inheritKeywords, noKeywords } from './inherit.js'
import { detectFileLanguage, isShipped } from './language.js'
import { type ImportContext, type ParsedPlay, readPlay } from './play.js'
import { combinations, decided, readPossibleValues } from './possible-values.js'
import { playbookFiles } from './role/find.js'
import { staticText } from './static-text.js'
import { checkKeys, expectList, isTemplate, nodeOf } from './structure.js'
import { ownLayers } from './tasks.js'

/** The position of a playbook in the run. */
interface Origin {
  /** The playbooks that import it, outermost first. */
  readonly chain: readonly string[]
  readonly imported: ImportContext
  /** The `playbook_dir` of the importing playbook. An import-only playbook (`part` in its header) inherits it. */
  readonly dir?: string
  /** Set only for the first playbook of the run, because no play can have changed the inventory before it. */
  readonly inventory?: Inventory | undefined
}

/** Loads the plays of a playbook that the command line names. */
export const readEntryPoint = (path: string, reader: Reader, inventory?: Inventory): ParsedPlay[] =>
  readPlaybook(path, reader, { chain: [], imported: { keywords: noKeywords, layers: [] }, inventory })

/** Loads the plays of a playbook, and inlines the plays of imported playbooks. */
function readPlaybook(path: string, outer: Reader, origin: Origin): ParsedPlay[] {
  let reader = outer
  let dir = dirname(path)
  const file = reader.files.read(path)
  if (!file) {
    reader.report({ code: 'missing-file', message: `the playbook does not exist: ${path}` })
    return []
  }
  detectFileLanguage(file, reader)
  reader.python.ansible.addFolder(dirname(path), 'playbook')
  let isBroken = false
  const node = parseYaml(file, (diagnostic) => {
    isBroken ||= diagnostic.severity !== 'warning'
    reader.report(diagnostic)
  })
  if (!node) {
    const message = `${path}: a playbook is a list of plays; this file is empty`
    if (!isBroken) reader.report({ code: 'structure', message })
    return []
  }
  const plays: ParsedPlay[] = []
  let version: string | undefined
  let pass: string | undefined
  const isRefusedCopy = (): boolean => {
    const refusals = isShipped(path, reader) ? [] : checkPlaybookCopy(path, version, reader.files)
    refusals.forEach(reader.report)
    return refusals.length > 0
  }
  for (const item of expectList(node, 'a playbook', reader)) {
    const written = asMapping(item, 'a play', reader.report)
    if (!written) continue
    const header = readHeader(written, reader.files, reader.report)
    if (header) {
      reader.headers.push(header)
      version = header.version
      pass = header.pass
      if ((version || isShippedPart(path, reader.files)) && isRefusedCopy()) return []
      for (const [name, span] of header.checks ?? []) reader.checks.set(name, span)
      if (header.isPart && origin.dir === undefined) {
        reader.report({
          code: 'structure',
          message: 'this playbook is a part of others, and cannot run alone',
          span: written.span,
          hint: 'run a playbook that imports it; `tsplay doc` lists the shipped ones',
        })
        return []
      }
      if (header.isPart) dir = origin.dir!
      if (header.possibleValues?.size)
        reader = {
          ...reader,
          possibleValues: readPossibleValues(
            header.possibleValues,
            origin.inventory,
            origin.imported.layers,
            reader,
          ),
        }
      continue
    }
    const mapping = withNormalizedKeys(written)
    const name = nodeOf(mapping, 'import_playbook')
    if (name) {
      const entry = decided(mapping, reader)
      if (!entry) continue
      const inner = {
        chain: [...origin.chain, path],
        imported: importContextOf(entry, origin.imported, reader),
        dir,
      }
      const paths = importedPaths(name, reader, inner)
      if (paths.some((each) => isShippedPart(each, reader.files)) && isRefusedCopy()) return []
      plays.push(...paths.flatMap((each) => readPlaybook(each, reader, inner)))
      continue
    }
    const play = readPlay(mapping, dir, origin.imported, reader)
    if (play) plays.push(play)
  }
  return pass === undefined ? plays : plays.map((play) => ({ ...play, pass }))
}

/** Normalizes keys: `ansible.builtin.import_playbook` to `import_playbook`, and the legacy `user` to `remote_user`. */
function withNormalizedKeys(mapping: MappingNode): MappingNode {
  const entries = mapping.entries.map((entry) =>
    shortName(entry.key) === 'import_playbook'
      ? { ...entry, key: 'import_playbook' }
      : entry.key === 'user'
        ? { ...entry, key: 'remote_user' }
        : entry,
  )
  return { ...mapping, entries }
}

function importContextOf(mapping: MappingNode, outer: ImportContext, reader: Reader): ImportContext {
  checkKeys(mapping, 'import_playbook', reader)
  const layers = [...ownLayers(mapping, 'play-vars', reader), ...outer.layers]
  const playbookDir = dirname(mapping.span.file.path)
  return { keywords: inheritKeywords(mapping, outer.keywords, reader, { layers, playbookDir }), layers }
}

/** Resolves `namespace.collection.playbook`, a path relative to the importing playbook, or `tsplay/NAME` for a shipped one. */
function importedPath(name: string, dir: string, { files, collectionPaths }: Reader): string {
  const own = resolve(dir, name)
  const shipped = /^tsplay\/([^/]+)$/.exec(name)?.[1]
  const candidates = shipped ? [own, resolve(shippedFolder('playbooks', files), shipped)] : []
  return (
    [...playbookFiles(name, dir, collectionPaths), ...candidates].find((each) => files.isFile(each)) ?? own
  )
}

/** Returns the files of an `import_playbook`: one for each possible value of the variables in its name. */
function importedPaths(node: Node, reader: Reader, origin: Origin & { readonly dir: string }): string[] {
  const { chain, imported, dir } = origin
  return combinations(isTemplate(node) ? readValue(node, reader).names : [], reader).flatMap((values) => {
    const name = staticText(
      node,
      "'import_playbook'",
      { layers: [...imported.layers, values], playbookDir: dir },
      reader,
    )
    if (!name) return []
    const path = importedPath(name, dirname(chain.at(-1)!), reader)
    if (!chain.includes(path)) return path
    reader.report({
      code: 'cycle',
      message: `the playbook imports itself: ${[...chain, path].join(' → ')}`,
      span: node.span,
    })
    return []
  })
}
