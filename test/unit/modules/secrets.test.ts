import { expect, test } from 'vitest'
import { findModule } from '../../../runner/modules/registry.js'
import { Secret } from '../../../runner/secrets/secret.js'
import { createCaseFixture, plainShell, runModule } from '../../support/cases.js'

const secretValue = 'hunter2-and-more'

test.each([
  ['copy', { content: new Secret(secretValue), dest: '$DIR/x' }],
  ['copy', { content: { token: new Secret(secretValue) }, dest: '$DIR/x' }],
  ['command', { cmd: new Secret(`sh -c 'printf "%s" "$0" > "$HOME/x"' ${secretValue}`) }],
  ['shell', { cmd: new Secret(`printf '"${secretValue}"' > ~/x`) }],
])('%s writes a secret without revealing it in the result', async (name, raw) => {
  const testBench = createCaseFixture({ name, args: raw, expect: {} }, plainShell('sh'))
  try {
    const args = 'dest' in raw ? { ...raw, dest: `${testBench.dir}/x` } : raw
    const { change, fields } = await runModule(findModule(name)!, args, testBench, true)
    expect(await testBench.sh('cat x')).toContain(secretValue)
    expect(JSON.stringify([change?.summary, change?.differences, fields])).not.toContain(secretValue)
  } finally {
    testBench.close()
  }
})
