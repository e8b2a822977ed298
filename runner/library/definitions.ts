import type { Loader } from './compile.js'
import type { CodeFile } from './find.js'

export interface Code extends CodeFile {
  readonly load: Loader
}

const isKind = {
  library: (value: object) => 'probe' in value || ('run' in value && 'args' in value),
  facts: (value: object) => 'script' in value,
}

/** Returns a file's definitions by name. Functions use their export names; modules and fact groups use the file name. */
export function definitionsIn({ kind, name, load }: Code): (readonly [name: string, definition: unknown])[] {
  const exported = load()
  if (kind === 'functions') return Object.entries(exported).filter(([, value]) => typeof value === 'function')
  return [...new Set(Object.values(exported))]
    .filter((value) => typeof value === 'object' && value !== null && isKind[kind](value))
    .map((value) => [name, value])
}
