import { describe, expect, it } from 'vitest'
import { formatAndCheck, median, slope } from '../../../scripts/bench/lib/statistics.js'

describe('median', () => {
  it('returns the middle value of unsorted input', () => {
    expect(median([9, 1, 5])).toBe(5)
    expect(median([4, 1, 3, 2])).toBe(2)
  })
  it('throws on an empty list', () => expect(() => median([])).toThrow('no median'))
})

describe('slope', () => {
  it('returns the slope of the fitted line, regardless of its intercept', () => {
    expect(
      slope([
        [1, 107],
        [2, 109],
        [11, 127],
      ]),
    ).toBeCloseTo(2)
  })
  it('throws if there is only one x value', () => expect(() => slope([[1, 2]])).toThrow('two different x'))
})

describe('withTarget', () => {
  it('warns about a missed target, and returns only the formatted value', () => {
    const missed: string[] = []
    const show = (...args: [number, '≤' | '≥', number, number?]) =>
      formatAndCheck('time', args[0], args[1], args[2], args[3], (text) => missed.push(text))
    expect([show(1.3, '≤', 1.3), show(60, '≥', 60, 1)]).toEqual(['1.30', '60.0'])
    expect(missed).toEqual([])
    expect([show(1.31, '≤', 1.3), show(59.9, '≥', 60, 1)]).toEqual(['1.31', '59.9'])
    expect(missed).toEqual(['time: 1.31 misses the target ≤ 1.3', 'time: 59.9 misses the target ≥ 60'])
  })
})
