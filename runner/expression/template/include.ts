import type { Compiled } from '../compiled.js'

/** An included template, or the reason why it cannot be included. */
export type IncludeResult =
  { readonly compiled: Compiled } | { readonly problem: string; readonly hint?: string | undefined }

/** Finds and compiles the template for `include('name')`. */
export type IncludeFile = (name: string) => IncludeResult
