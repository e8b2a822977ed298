/** Returns the median, or the lower middle value for an even count. @throws Error if there are no values */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted[Math.floor((sorted.length - 1) / 2)]
  if (middle === undefined) throw new Error('there is no median of nothing')
  return middle
}

/** A data point: an input size and a measurement. */
export type Point = readonly [x: number, y: number]

/** Returns the slope of the least-squares line. @throws Error with fewer than two distinct x values */
export function slope(points: readonly Point[]): number {
  const mean = (index: 0 | 1): number => points.reduce((sum, point) => sum + point[index], 0) / points.length
  const [meanX, meanY] = [mean(0), mean(1)]
  const numerator = points.reduce((sum, [x, y]) => sum + (x - meanX) * (y - meanY), 0)
  const denominator = points.reduce((sum, [x]) => sum + (x - meanX) ** 2, 0)
  if (!(denominator > 0)) throw new Error('a slope needs two different x')
  return numerator / denominator
}

/** Formats a measured value for the docs. A missed target causes a warning on the terminal, and is not noted in the docs. */
export function formatAndCheck(
  what: string,
  value: number,
  rule: '≤' | '≥',
  target: number,
  digits = 2,
  warn: (text: string) => void = console.warn,
): string {
  const shown = value.toFixed(digits)
  const isReached = rule === '≤' ? Number(shown) <= target : Number(shown) >= target
  if (!isReached) warn(`${what}: ${shown} misses the target ${rule} ${target}`)
  return shown
}
