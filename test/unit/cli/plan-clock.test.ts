import { expect, it } from 'vitest'
import { clockMask } from '../../../runner/app/plan/clock.js'

const startMs = Date.parse('2026-03-01T04:00:30Z')
const mask = clockMask({ startMs, endMs: startMs + 10_000, shiftsMs: [0, 3_600_000] }, ['TAG=20260301-0400'])

it.each([
  '2026-03-01T04:00:35.123Z',
  '2026-03-01 05:00',
  '20260301T050031000000',
  `${startMs / 1000}`,
  `${startMs}`,
])('masks the reading %s of a clock', (text) => {
  expect(mask(`at ${text}.`)).toBe('at TIME.')
})

it.each([
  '2026-03-01T04:00:20Z',
  '2026-03-01T04:00:50Z',
  '2026-03-01 06:00',
  '20269999-9999',
  '1772000000',
  '20260301-0400',
])('keeps the value %s', (text) => {
  expect(mask(text)).toBe(text)
})
