import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { growthOf, v8Flags } from '../../../scripts/bundle/v8-flags.js'

it('sets only flags that this version of V8 supports', () => {
  const known = spawnSync(process.execPath, ['--v8-options'], { encoding: 'utf8' }).stdout
  for (const [name, usual] of v8Flags[Number.parseInt(process.versions.node, 10)] ?? [])
    expect(known).toContain(`default: --${name}=${usual}`)
})

it('leaves a small heap room for the buffers of an upload, and lets a large one grow by 30 %', () => {
  expect([24, 48, 100, 1000].map((mib) => growthOf(mib * 2 ** 20))).toEqual([200, 100, 30, 30])
})
