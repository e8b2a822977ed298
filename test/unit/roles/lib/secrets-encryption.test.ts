import { describe, expect, it } from 'vitest'
import {
  parseEncryptionStatus,
  planEncryption,
} from '../../../../roles/lib/k3s/credentials/secrets-encryption.js'

const unconfiguredStatus = 'Encryption Status: Disabled, no configuration file found\n'
const prepared =
  'Encryption Status: Disabled\nCurrent Rotation Stage: start\nServer Encryption Hashes: All hashes match\n'
const keys = (type: string) => `\nActive  Key Type  Name\n------  --------  ----\n *      ${type}   key\n`
const disabledStatus = `${prepared}${keys('AES-CBC')}`
const enabledStatus = `Encryption Status: Enabled\nCurrent Rotation Stage: start\nServer Encryption Hashes: All hashes match\n${keys('XSalsa20-POLY1305')}`

const plan = (output: string, more: Partial<Parameters<typeof planEncryption>[0]> = {}) =>
  planEncryption({
    status: parseEncryptionStatus(output),
    release: 'v1.34.8+k3s1',
    enable: false,
    rotate: false,
    interrupted: false,
    wanted: true,
    ...more,
  })
const commands = (found: ReturnType<typeof plan>) =>
  'steps' in found ? found.steps.map(({ command }) => command.join(' ')) : found.problem

describe('enabling encryption', () => {
  it('configures all servers and then rotates the keys if the cluster never had encryption', () => {
    const found = plan(unconfiguredStatus, { enable: true })
    expect(commands(found)).toEqual(['enable', 'rotate-keys'])
    expect('steps' in found && found.steps.map(({ configure }) => configure)).toEqual([true, false])
    expect(plan(prepared, { enable: true, interrupted: true })).toEqual(found)
  })

  it('requires a supported release and the setting in the inventory', () => {
    expect(commands(plan(unconfiguredStatus, { enable: true, release: 'v1.34.3+k3s1' }))).toMatch(
      /upgrade first/,
    )
    expect(commands(plan(unconfiguredStatus, { enable: true, wanted: false }))).toMatch(
      /add secrets-encryption: true/,
    )
  })

  it('reuses the existing keys if encryption was enabled before', () => {
    expect(commands(plan(disabledStatus, { enable: true }))).toEqual(['enable', 'rotate-keys'])
    expect(commands(plan(disabledStatus, { enable: true, release: 'v1.29.1+k3s1' }))).toEqual([
      'enable',
      'reencrypt --force --skip',
    ])
    expect(commands(plan(enabledStatus, { enable: true }))).toEqual([])
  })
})

describe('key rotation', () => {
  it.each([
    ['v1.34.8+k3s1', ['rotate-keys']],
    ['v1.30.4+k3s1', ['prepare', 'rotate', 'reencrypt']],
  ])('on %s, runs the steps %j', (release, steps) => {
    expect(commands(plan(enabledStatus, { rotate: true, release }))).toEqual(steps)
  })

  it('requires encryption to be enabled already', () => {
    expect(commands(plan(disabledStatus, { rotate: true }))).toMatch(/not encrypted.*enable=true/)
    expect(commands(plan(enabledStatus, { rotate: true, interrupted: true }))).toMatch(
      /interrupted.* -e enable=true/,
    )
    expect(commands(plan(enabledStatus, { rotate: true, enable: true }))).toMatch(/cannot be used together/)
  })
})
