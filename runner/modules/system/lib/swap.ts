import { decodeField } from './fstab.js'

/** The host's active swap areas and the units that enable swap. */
export interface SwapState {
  readonly active: readonly { readonly path: string; readonly kind: string; readonly size_kb: number }[]
  /** The swap units that are not generated from fstab. */
  readonly units: readonly string[]
  /** The size of the swap file, or undefined if it does not exist. */
  readonly fileBytes?: number
}

/** Parses the probe's output: /proc/swaps, followed by `file SIZE` and `unit NAME` lines. */
export function readSwapState(text: string): SwapState {
  const lines = text.split('\n')
  const active = lines.flatMap((line) => {
    const [, path, kind, size] = /^(\/\S+)\s+(\S+)\s+(\d+)\s/.exec(line) ?? []
    return path === undefined ? [] : [{ path: decodeField(path), kind: kind!, size_kb: Number(size) }]
  })
  const file = lines.flatMap((line) => /^file (\d+)$/.exec(line)?.[1] ?? [])[0]
  const units = [...new Set(lines.flatMap((line) => /^unit (\S+)$/.exec(line)?.[1] ?? []))]
  return { active, units, ...(file === undefined ? {} : { fileBytes: Number(file) }) }
}

const fields = (line: string) => (line.trim().startsWith('#') ? [] : line.trim().split(/\s+/))
const isSwap = (line: string) => fields(line)[2] === 'swap'

/** Comments out or removes the swap lines of fstab. Returns the same array if there are none. */
export function disableSwapLines(lines: readonly string[], remove: boolean): readonly string[] {
  if (!lines.some(isSwap)) return lines
  return lines.flatMap((line) => (!isSwap(line) ? [line] : remove ? [] : [`# ${line}`]))
}

/** Adds the swap file to the lines of fstab, unless it is already listed. */
export function addSwapLine(lines: readonly string[], path: string): readonly string[] {
  return lines.some((line) => isSwap(line) && fields(line)[0] === path)
    ? lines
    : [...lines, `${path} none swap sw 0 0`]
}
