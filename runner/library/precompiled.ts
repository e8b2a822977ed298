import type { Loader } from './compile.js'

/** The build replaces this file with the code of the shipped roles, and the hash of its source (scripts/bundle/bundle.ts). */
export const precompiled: { readonly digest: string; readonly loaders: readonly Loader[] } = {
  digest: '',
  loaders: [],
}
