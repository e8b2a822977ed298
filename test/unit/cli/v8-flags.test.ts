import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { optimizingFlags } from '../../../scripts/bundle/v8-flags.js'

it('sets only flags that this version of V8 supports', () => {
  const known = spawnSync(process.execPath, ['--v8-options'], { encoding: 'utf8' }).stdout
  const [flag, defaultValue] = optimizingFlags[Number.parseInt(process.versions.node, 10)] ?? []
  if (flag !== undefined) expect(known).toContain(`default: --${flag}=${defaultValue}`)
})
