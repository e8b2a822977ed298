import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { appendBanner, approvalTimeoutMs, loginTimer } from '../../../../runner/transport/ssh/login-timer.js'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function start() {
  const seen: string[] = []
  const timer = loginTimer(
    20_000,
    () => seen.push('timeout'),
    (banner) => seen.push(banner),
  )
  return { timer, seen }
}

it('shows the banners of a waiting login, and waits beyond the connect timeout', () => {
  const { timer, seen } = start()
  timer.onBanner('# Check.\r\n')
  timer.onBanner('# Visit URL\r\n')
  vi.advanceTimersByTime(approvalTimeoutMs - 1)
  expect(seen).toEqual(['# Check. # Visit URL'])
  timer.onBanner('Another banner does not extend the limit.')
  vi.advanceTimersByTime(1)
  expect(seen.at(-1)).toBe('timeout')
})

it('shows no banner that a reply follows, and keeps the connect timeout', () => {
  const { timer, seen } = start()
  timer.onBanner('Authorized use only')
  timer.onReply()
  vi.advanceTimersByTime(20_000)
  expect(seen).toEqual(['timeout'])
})

it('does not extend the connect timeout for a reply', () => {
  const { timer, seen } = start()
  vi.advanceTimersByTime(15_000)
  timer.onReply()
  vi.advanceTimersByTime(5000)
  expect(seen).toEqual(['timeout'])
})

it('leaves no timer behind', () => {
  const { timer } = start()
  timer.onBanner('Visit URL')
  timer.stop()
  expect(vi.getTimerCount()).toBe(0)
})

it('keeps the end of a long banner', () => {
  expect(appendBanner('notice '.repeat(2000), 'Visit URL\n')).toMatch(/^….{990} Visit URL$/)
})
