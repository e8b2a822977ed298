import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { modules } from '../../../runner/modules/registry.js'
import {
  knownEd25519,
  lazyAssert,
  lazyImports,
  lazyRegistry,
  lazyZlib,
} from '../../../scripts/bundle/lazy-modules.js'

it('builds each module when it is first used', () => {
  const source = readFileSync(new URL('../../../runner/modules/registry.ts', import.meta.url), 'utf8')
  const lazy = lazyRegistry(source)
  expect(lazy.match(/^ {2}get \w+\(\)/gm)).toHaveLength(Object.keys(modules).length)
  expect(lazy.match(/^import (?!type|\{ type)/gm)).toBeNull()
})

it.each([
  [
    "import { type Node, parse } from 'acorn'",
    "import type { Node } from 'acorn'\nconst parse = (...args) => require('acorn').parse(...args)",
  ],
  [
    "const { spawn } = require('child_process');",
    "const spawn = (...args) => require('child_process').spawn(...args)",
  ],
  ["const { lookup: look } = require('dns');", "const look = (...args) => require('dns').lookup(...args)"],
  [
    "import { text as read } from 'node:stream/consumers'",
    "const read = (...args) => require('node:stream/consumers').text(...args)",
  ],
  ["import { join } from 'node:path'", "import { join } from 'node:path'"],
])('loads what few runs need when it is called: %s', (source, lazy) => {
  expect(lazyImports(source)).toBe(lazy)
})

const ofPackage = (path: string): string =>
  readFileSync(new URL(`../../../node_modules/${path}`, import.meta.url), 'utf8')

it('opens zlib with the first compressed connection', () => {
  const require = createRequire(import.meta.url)
  const loaded: string[] = []
  const module = { exports: {} as Record<string, new (protocol: object) => never> }
  new Function('module', 'require', lazyZlib(ofPackage('ssh2/lib/protocol/zlib.js')))(
    module,
    (name: string) => {
      loaded.push(name)
      return require(name)
    },
  )
  expect(loaded).toEqual(['buffer'])
  const { ZlibPacketReader, ZlibPacketWriter } = module.exports
  const writer = new ZlibPacketWriter!({
    _cipher: { allocPacket: (size: number) => Buffer.alloc(5 + size) },
  }) as Packets
  const reader = new ZlibPacketReader!({}) as Packets
  const packet = writer.finalize(Buffer.from('text '.repeat(100)))
  expect(packet.length).toBeLessThan(50)
  expect(reader.read(packet.subarray(5)).toString()).toBe('text '.repeat(100))
  for (const each of [writer, reader]) each.cleanup()
  expect(() => lazyZlib('another version')).toThrow('is not as it was')
})

interface Packets {
  finalize(payload: Buffer): Buffer
  read(data: Buffer): Buffer
  cleanup(): void
}

it('does no work of packages at each start that few runs need', () => {
  const writer = lazyAssert(ofPackage('asn1/lib/ber/writer.js'))
  expect(writer).not.toMatch(/assert = require/)
  expect(knownEd25519(ofPackage('ssh2/lib/protocol/constants.js'))).toContain('crypto.getFips() === 0 ||')
})

it('loads assert only for an assertion that fails', () => {
  const loaded: string[] = []
  const run = (code: string) =>
    new Function('require', lazyAssert(`var assert = require('assert');\n${code}`))((name: string) => {
      loaded.push(name)
      return createRequire(import.meta.url)(name)
    })
  run('assert(1); assert.ok(1); assert.equal(1, 1)')
  expect(loaded).toEqual([])
  for (const code of ['assert(0, "why")', 'assert.ok(0, "why")', 'assert.equal(1, 2, "why")'])
    expect(() => run(code)).toThrow('why')
  expect(() => lazyAssert('assert.deepEqual(a, b)')).toThrow('assert.deepEqual')
})
