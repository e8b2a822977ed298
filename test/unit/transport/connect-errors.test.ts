import { expect, it } from 'vitest'
import { connectError } from '../../../runner/transport/ssh/errors.js'

it.each([
  ['darwin', 'EHOSTUNREACH', true],
  ['darwin', 'ECONNREFUSED', false],
  ['linux', 'EHOSTUNREACH', false],
] as const)('names the permission of macOS on %s after %s: %s', (platform, code, isNamed) => {
  const settings = { address: '192.0.2.1', port: 22 } as Parameters<typeof connectError>[0]
  const { hint } = connectError(settings, Object.assign(new Error(code), { code }), platform)
  expect(hint?.includes('Local Network')).toBe(isNamed)
})
