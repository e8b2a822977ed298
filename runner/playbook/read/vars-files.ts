import { homedir } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { type Compiled, EvaluationError } from '../../expression/compiled.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { isSameList, type Layer } from '../../vars/layers.js'
import { loadVariables, namesOnly } from '../../vars/load.js'
import { dialectOf } from '../dialect.js'
import type { HostVarsFile, Play } from '../plays.js'
import { type Reader, readValue } from './context.js'
import { expectList, expectText, isTemplate } from './structure.js'
import { tag, tagPattern } from './tag-pattern.js'

export interface VarsFiles {
  readonly layers: readonly Layer[]
  readonly perHost: readonly HostVarsFile[]
}

/** Loads a play's `vars_files`. Each entry is a name, or a list of names of which the first existing file is used. */
export function readVarsFiles(node: Node | undefined, dir: string, reader: Reader): VarsFiles {
  const found = expectList(node, "'vars_files'", reader).map((item) => readItem(item, dir, reader))
  const perHostFiles = found.flatMap((each) => (each && 'place' in each ? [each] : []))
  return {
    layers: found.flatMap((each) => (each ? ['place' in each ? each.place : each] : [])),
    perHost: perHostFiles,
  }
}

function readItem(item: Node, dir: string, reader: Reader): Layer | HostVarsFile | undefined {
  const nodes = item.kind === 'sequence' ? item.items : [item]
  if (nodes.some(isTemplate)) return readPerHostFile(item, nodes, dir, reader)
  const names = nodes.flatMap((node) => expectText(node, "a file of 'vars_files'", reader) ?? [])
  const path = firstExisting(names, dir, reader.files)
  if (path !== undefined) return layerOf(path, reader.files, reader.report)
  if (names.length === nodes.length)
    reader.report({
      code: 'missing-file',
      message: `the file of variables does not exist: ${names.join(', ')}`,
      span: item.span,
    })
  return undefined
}

function readPerHostFile(item: Node, nodes: readonly Node[], dir: string, reader: Reader): HostVarsFile {
  const { files } = reader
  const names = nodes.map((node) => readValue(node, reader))
  // No check needs a Jinja play's variable names in advance, so only the files that hosts use must be readable.
  const isStrict = !dialectOf(item.span).defersErrors
  const possible = new Map<string, Layer>()
  const layers = new Map<string, Layer>()
  for (const path of names.flatMap((name) => possiblePaths(name, dir, files))) {
    // Ignore errors in the playbook's directory, where the pattern can also match unrelated files.
    const layer = readLayer(
      path,
      namesOnly(files),
      !isStrict || dirname(path) === dir ? () => undefined : reader.report,
    )
    if (layer) possible.set(path, layer)
  }
  if (isStrict && possible.size === 0)
    reader.report({
      code: 'missing-file',
      message: `no variables file matches ${names.map(sourceText).join(', ')}`,
      span: item.span,
      hint: `looked in ${[...new Set(names.flatMap((name) => candidatePaths(sourceText(name), dir).map(dirname)))].join(', ')}`,
    })
  return {
    place: { name: 'vars-files', vars: new Map() },
    names,
    possible: [...possible.values()],
    read(texts, current = files) {
      const path = firstExisting(texts, dir, current)
      if (path === undefined)
        throw new EvaluationError(`the file of variables does not exist: ${texts.join(', ')}`, item.span)
      const known = layers.get(path)
      const layer = known ? currentLayer(known, current) : layerOf(path, current, throwOnError)
      layers.set(path, layer)
      return layer
    },
  }
}

/** Throws on errors found at run time. Errors in files that already existed were reported before the run. */
const throwOnError: Report = ({ message, span, hint, severity }) => {
  if (severity !== 'warning') throw new EvaluationError(message, span, hint)
}

/** Returns the candidate paths in Ansible's order: `vars/` next to the playbook, then the playbook's directory. */
function candidatePaths(name: string, dir: string): string[] {
  if (name.startsWith('~/')) return [resolve(homedir(), name.slice(2))]
  return [resolve(dir, 'vars', name), resolve(dir, name)]
}

function firstExisting(names: readonly string[], dir: string, files: Files): string | undefined {
  return names.flatMap((name) => candidatePaths(name, dir)).find((path) => files.isFile(path))
}

const sourceText = ({ constant, written }: Compiled): string => String(constant?.value ?? written ?? '')

/** Lists the files that a templated name could match. Returns nothing if the directory part contains a template. */
function possiblePaths(name: Compiled, dir: string, files: Files): string[] {
  return candidatePaths(sourceText(name), dir).flatMap((candidate) => {
    const folder = dirname(candidate)
    if (tag.test(folder)) return []
    const rule = tagPattern(basename(candidate))
    return (files.list(folder) ?? [])
      .filter((entry) => !entry.isDirectory && rule.test(entry.name))
      .map((entry) => resolve(folder, entry.name))
  })
}

/** The source of each layer's file at the time it was loaded. */
const sources = new WeakMap<Layer, SourceFile>()

function layerOf(path: string, files: Files, report: Report): Layer {
  return readLayer(path, files, report) ?? withSource({ name: 'vars-files', vars: new Map() }, path, files)
}

function withSource(layer: Layer, path: string, files: Files): Layer {
  const source = files.read(path)
  if (source) sources.set(layer, source)
  return layer
}

/** Reloads a layer if its file has changed. If the file was deleted, the layer is kept. @throws EvaluationError */
function currentLayer(layer: Layer, files: Files): Layer {
  const source = sources.get(layer)
  const now = source && files.read(source.path)
  return now && now.text !== source.text ? layerOf(source.path, files, throwOnError) : layer
}

/** Returns the play with its `vars_files` reloaded, since an earlier play may have written them. @throws EvaluationError */
export function withCurrentVars(play: Play, files: Files): Play {
  const layers = play.layers.map((layer) => currentLayer(layer, files))
  const varsFilesOfHosts = play.varsFilesOfHosts.map(
    (file): HostVarsFile => ({ ...file, read: (names) => file.read(names, files) }),
  )
  const isSame = varsFilesOfHosts.length === 0 && isSameList(layers, play.layers)
  return isSame ? play : { ...play, layers, varsFilesOfHosts }
}

/** Loads a variable file. Returns undefined if it does not contain a mapping. */
function readLayer(path: string, files: Files, report: Report): Layer | undefined {
  const vars = loadVariables(path, 'vars-files', files, report)
  return vars && withSource({ name: 'vars-files', vars }, path, files)
}
