import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { v8Flags } from '../../../scripts/bundle/v8-flags.js'

it('sets only flags that this version of V8 supports', () => {
  const known = spawnSync(process.execPath, ['--v8-options'], { encoding: 'utf8' }).stdout
  for (const [usual] of v8Flags[Number.parseInt(process.versions.node, 10)] ?? [])
    expect(known).toContain(`default: ${usual}`)
})
