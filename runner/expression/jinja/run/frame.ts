import type { JinjaPlugins } from '../../plugins.js'
import type { CallKind } from '../../purity.js'
import type { Controller } from '../library/define.js'
import { ansibleDelimiters, type Delimiters } from '../parse/delimiters.js'
import { ValueError } from '../values/values.js'

export type Options = Readonly<Record<string, unknown>>

/** A lookup plugin, which maps terms and options to a list. */
export interface Lookup {
  /** The accepted options. Absent if the lookup validates its options itself. */
  readonly options?: readonly string[]
  run(terms: readonly unknown[], options: Options): readonly unknown[]
}

/** The environment of a template: its variables and its access to the controller. */
export interface Context {
  variable(name: string): { readonly value: unknown } | undefined
  variableNames?(): Iterable<string>
  /** @throws if the function must not run now */
  beforeCall?(kind: CallKind, name: string): void
  /** @throws if files, the clock or random numbers must not be read now */
  beforeVolatile?(): void
  /** Shows a warning. The text must not contain values, because the task may have `no_log`. */
  warn?(text: string): void
  lookup?(name: string): Lookup | undefined
  isOwn?(kind: 'filter' | 'test', name: string): boolean
  /** Returns the Python plugins. Call it only for a name that is not built in. @throws if Python must not run now */
  plugins?(): JinjaPlugins | undefined
  /** Returns the source of an included or imported template. */
  readTemplate?(name: string): string | undefined
  /** Renders a string literal that contains a template, as in `lookup('url', 'https://{{ host }}/')`. */
  readonly renderText?: (text: string) => unknown
  readonly parseYaml: (text: string) => unknown
  readonly controller: Controller
}

/** The limit on loop iterations and calls, far above what a real template needs. */
const maxSteps = 1_000_000

/** Appends the output of a template node to `pieces`. */
export type Print = (frame: Frame, pieces: unknown[]) => void

/** The state that a template shares with the templates that it extends. */
export interface Page {
  /** The syntax, which also applies to parents and included templates. */
  readonly delimiters: Delimiters
  /** The definitions of each block, those of children first. */
  readonly blocks: Map<string, Print[]>
  /** The scope that blocks see: the top level, or the place of the enclosing `scoped` block. */
  scope?: Frame
  /** Set by `{% extends %}`: the body of the parent, and the output that no longer takes text. */
  parent?: { readonly print: Print; readonly output: unknown[] } | undefined
}

/** The lexical scope of a part of a template. */
export class Frame {
  constructor(
    readonly context: Context,
    readonly page: Page = { delimiters: ansibleDelimiters, blocks: new Map() },
    private readonly outer?: Frame,
    readonly names: Map<string, unknown> = new Map(),
    private readonly budget: { steps: number } = outer?.budget ?? { steps: 0 },
  ) {}

  createChild(names?: Map<string, unknown>, page = this.page): Frame {
    return new Frame(this.context, page, this, names)
  }

  /** Looks up a name that the template itself has set. */
  find(name: string): { readonly value: unknown } | undefined {
    let frame: Frame | undefined = this
    while (frame) {
      if (frame.names.has(name)) return { value: frame.names.get(name) }
      frame = frame.outer
    }
    return undefined
  }

  /** Counts one step. @throws ValueError if the step limit is exceeded */
  step(): void {
    if (++this.budget.steps > maxSteps)
      throw new ValueError(`the template does not end: it was stopped after ${maxSteps} steps`)
  }
}
