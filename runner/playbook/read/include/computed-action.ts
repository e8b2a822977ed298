import type { MappingEntry, MappingNode } from '../../../syntax/node.js'
import type { Include, Included } from '../../plays.js'
import { directives, shortName } from '../action-names.js'
import { computedModule } from '../action-words.js'
import { type ParseContext, type Reader, readValue } from '../context.js'
import { readTasks, taskFrame } from '../tasks.js'
import { memoizeRead, placeholderAction, readLate } from './late.js'

/** Turns a task with a templated module name into a dynamic include of that task. The name cannot use the loop item. */
export function readComputedAction(
  entry: MappingEntry,
  mapping: MappingNode,
  context: ParseContext,
  reader: Reader,
): Include {
  const module = computedModule(entry)!
  const name = readValue(module.name, reader)
  const frame = taskFrame(mapping, context, reader)
  // With a loop, the task's conditions apply to each item, not to the include.
  const keywords = frame.loop ? { ...frame.keywords, when: context.keywords.when } : frame.keywords
  const task = { ...frame, keywords, loop: undefined, action: placeholderAction(entry.key, [name]) }
  const readAs = (word: string, runtimeReader: Reader): Included => {
    // The name may come from a host, so it must not be able to inject a template, arguments or an include.
    const isModule = /^[\w.]+$/.test(word) && !directives.has(shortName(word))
    if (!isModule)
      runtimeReader.report({ code: 'unknown-module', message: `'${word}' is not a module`, span: name.span })
    const entries = mapping.entries.map((each) => (each === entry ? module.withName(word) : each))
    const items = isModule ? [{ ...mapping, entries }] : []
    return {
      children: readTasks({ kind: 'sequence', items, span: mapping.span }, context, runtimeReader),
      exposes: [],
      secrets: [],
    }
  }
  const read = memoizeRead((names) => readLate(reader, (late) => readAs(names.module!, late)))
  const load = { names: [['module', name] as const], read }
  return { kind: 'include', task, order: task.order, children: [], exposes: [], secrets: [], load }
}
