import type { Loader } from './compile.js'

/** The build replaces this file with the compiled shipped roles and their source hash (see scripts/bundle/bundle.ts). */
export const precompiled: { readonly digest: string; readonly loaders: readonly Loader[] } = {
  digest: '',
  loaders: [],
}
