import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { linkReleases, parseK3s } from '../../lab/k3s-releases.js'

let folder: string
const writeRelease = (version: string): void => {
  mkdirSync(join(folder, version), { recursive: true })
  writeFileSync(join(folder, version, 'k3s'), version)
}
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'tsplay-releases-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

describe('--k3s', () => {
  it('accepts a version to download', () =>
    expect(parseK3s('v1.34.8+k3s1')).toEqual({ versions: ['v1.34.8+k3s1'] }))

  it('accepts a directory of releases, and sorts them by version', () => {
    for (const version of ['v1.35.5+k3s1', 'v1.34.10+k3s1', 'v1.34.8+k3s1']) writeRelease(version)
    mkdirSync(join(folder, 'v1.33.0+k3s1'))
    mkdirSync(join(folder, 'sources'))
    expect(parseK3s(folder)).toEqual({
      versions: ['v1.34.8+k3s1', 'v1.34.10+k3s1', 'v1.35.5+k3s1'],
      folder,
    })
  })

  it('rejects an empty directory and a malformed version', () => {
    expect(() => parseK3s(folder)).toThrow(`no k3s release in ${folder}`)
    expect(() => parseK3s('1.34')).toThrow('--k3s takes a folder of releases, or a version such as')
  })
})

describe('linkReleases', () => {
  it('replaces stand-ins with symlinks to releases, and later removes only the symlinks', () => {
    writeRelease('v1.34.8+k3s1')
    const targetDir = join(folder, 'lab')
    const releaseDir = join(targetDir, 'v1.34.8+k3s1')
    mkdirSync(releaseDir, { recursive: true })
    writeFileSync(join(releaseDir, 'k3s'), 'stand-in')
    linkReleases(parseK3s(folder), targetDir)
    expect(readFileSync(join(releaseDir, 'k3s'), 'utf8')).toBe('v1.34.8+k3s1')
    expect(readlinkSync(releaseDir)).toBe(join(folder, 'v1.34.8+k3s1'))
    linkReleases(undefined, targetDir)
    expect(existsSync(releaseDir)).toBe(false)
    expect(existsSync(join(folder, 'v1.34.8+k3s1/k3s'))).toBe(true)
  })
})
