import { homedir } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { type Compiled, EvaluationError } from '../../expression/compiled.js'
import { isJinja } from '../../expression/language.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { isSameList, type Layer } from '../../vars/layers.js'
import { loadVariables, namesOnly } from '../../vars/load.js'
import type { HostVarsFile, Play } from '../plays.js'
import { type Reader, readValue } from './context.js'
import { expectList, expectText, isTemplate } from './structure.js'
import { tag, tagPattern } from './tag-pattern.js'

export interface VarsFiles {
  readonly layers: readonly Layer[]
  readonly ofHosts: readonly HostVarsFile[]
}

/** `vars_files` of a play: names, and lists of names of which the first that is there is taken. */
export function readVarsFiles(node: Node | undefined, dir: string, reader: Reader): VarsFiles {
  const found = expectList(node, "'vars_files'", reader).map((item) => readItem(item, dir, reader))
  const ofHosts = found.flatMap((each) => (each && 'place' in each ? [each] : []))
  return { layers: found.flatMap((each) => (each ? ['place' in each ? each.place : each] : [])), ofHosts }
}

function readItem(item: Node, dir: string, reader: Reader): Layer | HostVarsFile | undefined {
  const nodes = item.kind === 'sequence' ? item.items : [item]
  if (nodes.some(isTemplate)) return readOfHosts(item, nodes, dir, reader)
  const names = nodes.flatMap((node) => expectText(node, "a file of 'vars_files'", reader) ?? [])
  const path = firstThere(names, dir, reader.files)
  if (path !== undefined) return layerOf(path, reader.files, reader.report)
  if (names.length === nodes.length)
    reader.report({
      code: 'missing-file',
      message: `the file of variables does not exist: ${names.join(', ')}`,
      span: item.span,
    })
  return undefined
}

function readOfHosts(item: Node, nodes: readonly Node[], dir: string, reader: Reader): HostVarsFile {
  const { files } = reader
  const names = nodes.map((node) => readValue(node, reader))
  // In Jinja, no check needs the names in advance, so only the files that hosts use must be readable.
  const isStrict = !isJinja(item.span.file)
  const possible = new Map<string, Layer>()
  const layers = new Map<string, Layer>()
  for (const path of names.flatMap((name) => possiblePaths(name, dir, files))) {
    // The playbook's folder holds much else: what is wrong there is another's business.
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
      message: `no variables file matches ${names.map(writtenIn).join(', ')}`,
      span: item.span,
      hint: `looked in ${[...new Set(names.flatMap((name) => places(writtenIn(name), dir).map(dirname)))].join(', ')}`,
    })
  return {
    place: { name: 'vars-files', vars: new Map() },
    names,
    possible: [...possible.values()],
    read(texts, current = files) {
      const path = firstThere(texts, dir, current)
      if (path === undefined)
        throw new EvaluationError(`the file of variables does not exist: ${texts.join(', ')}`, item.span)
      const known = layers.get(path)
      const layer = known ? currentLayer(known, current) : layerOf(path, current, refuse)
      layers.set(path, layer)
      return layer
    },
  }
}

/** Mistakes of files that fit a name are told before the run; this is one that came after. */
const refuse: Report = ({ message, span, hint, severity }) => {
  if (severity !== 'warning') throw new EvaluationError(message, span, hint)
}

/** Ansible's search: `vars/` beside the playbook, then the playbook's folder. */
function places(name: string, dir: string): string[] {
  if (name.startsWith('~/')) return [resolve(homedir(), name.slice(2))]
  return [resolve(dir, 'vars', name), resolve(dir, name)]
}

function firstThere(names: readonly string[], dir: string, files: Files): string | undefined {
  return names.flatMap((name) => places(name, dir)).find((path) => files.isFile(path))
}

const writtenIn = ({ constant, written }: Compiled): string => String(constant?.value ?? written ?? '')

/** The files whose names fit what stands around the tags of a name; a folder with a tag in its name is not looked for. */
function possiblePaths(name: Compiled, dir: string, files: Files): string[] {
  return places(writtenIn(name), dir).flatMap((place) => {
    const folder = dirname(place)
    if (tag.test(folder)) return []
    const rule = tagPattern(basename(place))
    return (files.list(folder) ?? [])
      .filter((entry) => !entry.isDirectory && rule.test(entry.name))
      .map((entry) => resolve(folder, entry.name))
  })
}

/** What the file of a layer held when it was read. */
const sources = new WeakMap<Layer, SourceFile>()

function layerOf(path: string, files: Files, report: Report): Layer {
  return readLayer(path, files, report) ?? withSource({ name: 'vars-files', vars: new Map() }, path, files)
}

function withSource(layer: Layer, path: string, files: Files): Layer {
  const source = files.read(path)
  if (source) sources.set(layer, source)
  return layer
}

/** Reads the file of a layer again if it has changed. One that was deleted keeps its variables. @throws EvaluationError */
function currentLayer(layer: Layer, files: Files): Layer {
  const source = sources.get(layer)
  const now = source && files.read(source.path)
  return now && now.text !== source.text ? layerOf(source.path, files, refuse) : layer
}

/** The play with the variables that its files hold now: an earlier play may have written them. @throws EvaluationError */
export function withCurrentVars(play: Play, files: Files): Play {
  const layers = play.layers.map((layer) => currentLayer(layer, files))
  const varsFilesOfHosts = play.varsFilesOfHosts.map(
    (file): HostVarsFile => ({ ...file, read: (names) => file.read(names, files) }),
  )
  const isSame = varsFilesOfHosts.length === 0 && isSameList(layers, play.layers)
  return isSame ? play : { ...play, layers, varsFilesOfHosts }
}

/** Nothing where the file is no mapping. */
function readLayer(path: string, files: Files, report: Report): Layer | undefined {
  const vars = loadVariables(path, 'vars-files', files, report)
  return vars && withSource({ name: 'vars-files', vars }, path, files)
}
