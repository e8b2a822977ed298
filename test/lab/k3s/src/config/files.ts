import fs from 'node:fs'
import path from 'node:path'
import { readText } from '../core/files.js'
import { Fatal, log } from '../core/log.js'
import { findFlag } from './arguments.js'
import type { Flag } from './flags.js'

type Yaml = Record<string, unknown>

function toStrings(value: unknown): string[] {
  if (Array.isArray(value)) return value.map((item) => String(item ?? ''))
  return [String(value ?? '')]
}

/** Merges documents in order. The last value wins, and `key+` appends to the previous value. */
export function mergeDocuments(documents: readonly Yaml[]): Map<string, string[]> {
  const merged = new Map<string, string[]>()
  for (const document of documents)
    for (const [key, value] of Object.entries(document)) {
      const name = key.replace(/\+$/, '')
      const old = key.endsWith('+') ? (merged.get(name) ?? []) : []
      merged.set(name, [...old, ...toStrings(value)])
    }
  return merged
}

/** Returns the configuration file and the YAML files in its .d directory, in merge order. */
export function configFiles(file: string): string[] {
  const directory = `${file}.d`
  const found = fs.existsSync(file) ? [file] : []
  if (!fs.existsSync(directory)) return found
  const parts = fs.readdirSync(directory).filter((name) => /\.ya?ml$/i.test(name))
  return [...found, ...parts.sort().map((name) => path.join(directory, name))]
}

async function readDocuments(file: string): Promise<Yaml[]> {
  const files = configFiles(file)
  if (files.length === 0) return []
  const { parse } = await import('yaml')
  return files.map((name) => {
    try {
      // k3s accepts duplicate keys, and the last one wins.
      const document: unknown = parse(readText(name) ?? '', { uniqueKeys: false })
      if (document === null || document === undefined) return {}
      if (typeof document !== 'object' || Array.isArray(document)) throw new Error('not a mapping')
      return document as Yaml
    } catch (error) {
      throw new Fatal(`yaml: ${name}: ${error instanceof Error ? error.message : error}`, '')
    }
  })
}

/** Converts the configuration files to flags, as k3s does: `--key=value`, `-k=value`. */
export async function fileArguments(file: string): Promise<string[]> {
  return asArguments(mergeDocuments(await readDocuments(file)))
}

export function asArguments(merged: Map<string, string[]>): string[] {
  return [...merged].flatMap(([key, values]) =>
    values.map((value) => `${key.length === 1 ? '-' : '--'}${key}=${value}`),
  )
}

/** Drops flags that the command does not support, with a warning. k3s's warning also ends with a newline. */
export function withoutUnknown(flags: readonly Flag[], args: readonly string[]): string[] {
  return args.filter((arg) => {
    const form = arg.split('=')[0] ?? ''
    const known = findFlag(flags, form.replace(/^-+/, '')) !== undefined
    if (!known) log('warning', `Unknown flag ${form} found in config.yaml, skipping\n`)
    return known
  })
}
