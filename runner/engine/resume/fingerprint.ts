import { createHash } from 'node:crypto'
import type { Compiled } from '../../expression/compiled.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Keywords, Play, Task } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'

const tasks = new WeakMap<Task, WeakMap<Play, string>>()
const layers = new WeakMap<Layer['vars'], string>()

/** Returns a short hash of a task's source, its inherited keywords and its variables. */
export function fingerprintOf(task: Task, play: Play): string {
  const known = tasks.getOrInsertComputed(task, () => new WeakMap<Play, string>())
  return known.getOrInsertComputed(play, () =>
    digest([textOfTask(task), textOfLayers(play.layers), textOfLayers(task.layers)]),
  )
}

/** Returns a short hash of all hosts, groups and their variables. */
export function inventoryDigest(inventory: Inventory): string {
  const groups = [...inventory.groups.keys()].map((name) => `${name}: ${inventory.hostsOf(name).join()}`)
  const hosts = [...inventory.hosts.keys()].flatMap((name) => [
    name,
    ...inventory.layersFor(name).map(textOfLayer),
  ])
  return digest([...groups, ...hosts])
}

function digest(texts: readonly string[]): string {
  const hash = createHash('sha256')
  for (const text of texts) hash.update(text).update('\0')
  return hash.digest('hex').slice(0, 20)
}

function textOfTask({ span, action, keywords }: Task): string {
  const words = [textAt(span), action.module.name]
  for (const value of Object.values(keywords)) words.push(textOfKeyword(value))
  return words.join('\n')
}

function textOfKeyword(value: Keywords[keyof Keywords] | string | Compiled): string {
  if (value === undefined || typeof value === 'string') return value ?? ''
  if ('evaluate' in value) return textOf(value)
  const parts =
    value instanceof Map ? [...value.values()].flat().map((entry) => textAt(entry.value.span)) : value
  return (parts as readonly (string | Compiled)[]).map(textOfKeyword).join()
}

const lists = new WeakMap<readonly Layer[], string>()

function textOfLayers(all: readonly Layer[]): string {
  return lists.getOrInsertComputed(all, () => all.map(textOfLayer).join())
}

/** Hashes the source text of a layer's variables, so encrypted values are never decrypted. */
function textOfLayer({ vars }: Layer): string {
  return layers.getOrInsertComputed(vars, () =>
    digest([...vars].map(([name, { value }]) => `${name}=${textOf(value)}`)),
  )
}

function textOf({ span, constant }: Compiled): string {
  return span ? textAt(span) : (JSON.stringify(constant?.value) ?? '')
}

const textAt = ({ file, start, end }: Task['span']): string => file.text.slice(start, end)
