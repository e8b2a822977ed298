import { dirname, resolve } from 'node:path'
import type { MappingNode, Node } from '../../syntax/node.js'
import { asMapping } from '../../syntax/read.js'
import { parseYaml } from '../../syntax/yaml.js'
import { readHeader } from '../header.js'
import { plainName } from './action-names.js'
import type { Reader } from './context.js'
import { inheritKeywords, noKeywords } from './inherit.js'
import { decideFile } from './language.js'
import { type Imported, playVars, type ReadPlay, readPlay } from './play.js'
import { playbookFiles } from './role/find.js'
import { staticText } from './static-text.js'
import { checkKeys, expectList, nodeOf } from './structure.js'

const notImported: Imported = { keywords: noKeywords, layers: [] }

/** Loads the plays of a playbook, and inlines the plays of imported playbooks. */
export function readPlaybook(
  path: string,
  reader: Reader,
  chain: readonly string[] = [],
  outer: Imported = notImported,
): ReadPlay[] {
  const file = reader.files.read(path)
  if (!file) {
    reader.report({ code: 'missing-file', message: `the playbook does not exist: ${path}` })
    return []
  }
  decideFile(file, reader, true)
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
  const plays: ReadPlay[] = []
  for (const item of expectList(node, 'a playbook', reader)) {
    const written = asMapping(item, 'a play', reader.report)
    if (!written) continue
    const header = readHeader(written, reader.report)
    if (header) {
      for (const name of header.options.keys()) reader.playbookOptions.add(name)
      continue
    }
    const mapping = withPlainNames(written)
    const imported = nodeOf(mapping, 'import_playbook')
    if (imported) {
      const handed = handedDown(mapping, outer, reader)
      plays.push(...readImportedPlaybook(imported, path, reader, [...chain, path], handed))
      continue
    }
    const play = readPlay(mapping, dirname(path), outer, reader)
    if (play) plays.push(play)
  }
  return plays
}

/** Normalizes keys: `ansible.builtin.import_playbook` to `import_playbook`, and the legacy `user` to `remote_user`. */
function withPlainNames(mapping: MappingNode): MappingNode {
  const entries = mapping.entries.map((entry) =>
    plainName(entry.key) === 'import_playbook'
      ? { ...entry, key: 'import_playbook' }
      : entry.key === 'user'
        ? { ...entry, key: 'remote_user' }
        : entry,
  )
  return { ...mapping, entries }
}

function handedDown(mapping: MappingNode, outer: Imported, reader: Reader): Imported {
  checkKeys(mapping, 'import_playbook', reader)
  return {
    keywords: inheritKeywords(mapping, outer.keywords, reader),
    layers: [...playVars(mapping, reader), ...outer.layers],
  }
}

/** Resolves an imported playbook: either `namespace.collection.playbook` or a path relative to the importing playbook. */
function importedPath(name: string, dir: string, { files, collectionPaths: folders }: Reader): string {
  const found = playbookFiles(name, dir, folders).find((path) => files.isFile(path))
  return found ?? resolve(dir, name)
}

function readImportedPlaybook(
  node: Node,
  from: string,
  reader: Reader,
  chain: readonly string[],
  outer: Imported,
): ReadPlay[] {
  const name = staticText(
    node,
    "'import_playbook'",
    { layers: outer.layers, playbookDir: dirname(from) },
    reader,
  )
  if (!name) return []
  const path = importedPath(name, dirname(from), reader)
  if (chain.includes(path)) {
    reader.report({
      code: 'cycle',
      message: `the playbook imports itself: ${[...chain, path].join(' → ')}`,
      span: node.span,
    })
    return []
  }
  return readPlaybook(path, reader, chain, outer)
}
