import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { isSlow } from '../../slow.js'
import { type CaseFixture, expandPlaceholders, runModule } from '../../support/cases.js'
import { type HostileArguments, hostileArguments, hostileValues } from '../../support/hostile.js'
import { modules } from '../../support/library.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { labBench } from './bench.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'

/** The modules that only write to the given directory and are safe to apply. All others run in check mode. */
const safeToApply = new Set([
  ...[
    'assemble',
    'authorized_key',
    'blockinfile',
    'command',
    'copy',
    'fetch',
    'file',
    'find',
    'get_url',
    'ini_file',
  ],
  ...[
    'known_hosts',
    'lineinfile',
    'ping',
    'replace',
    'script',
    'shell',
    'slurp',
    'stat',
    'synchronize',
    'tempfile',
    'template',
  ],
  ...['unarchive', 'uri'],
])

/** Prints the state that must not change: the neighbouring files, and any marker file left by an injected command. */
const canaries = `ls -A / /root . .. | grep -c '^pwned' || :
cat keep/a 'keep/*'; stat -c '%n %a %U %s' keep keep/a 'keep/*'; ls -A keep`
const setup = `mkdir keep d; printf a >keep/a; printf star >'keep/*'; printf 'a=1\\nb\\n' >f; tar -cf x.tar keep`

// The first value contains both kinds of quotes and both forms of command substitution.
const values = isSlow ? hostileValues : hostileValues.slice(0, 1)

describe.each(isSlow ? ['server-1', 'box-1'] : ['server-1'])('on %s', (name) => {
  let host: LabModuleHost
  let root: string
  beforeAll(async () => {
    const lab = openLab(ourLabDir())
    await lab.fresh(name)
    if (name !== 'box-1') await lab.install(name, 'curl', 'iptables', 'nftables', 'ufw')
    host = await connectLabHost(lab, name)
    root = lab.hosts.find((one) => one.name === name)!.root
  })
  afterAll(() => host?.close())

  test.each(Object.values(modules))('$name has no side effects with hostile arguments', async (module) => {
    const files = { one: 'x', 'run.sh': '#!/bin/sh\n' }
    const bench = await labBench({ name: '', args: {}, expect: {}, files, setup }, { host, root })
    try {
      for (const value of values) {
        await bench.sh(`rm -rf ./* ./.[!.]*; ${setup}`)
        const before = await bench.sh(canaries)
        for (const hostile of hostileArguments(module, value)) await runHostile(hostile, bench)
        expect(await bench.sh(canaries), value).toBe(before)
      }
    } finally {
      await bench.close()
    }
  })
})

/** Runs a module with a hostile argument. Failures are expected, but shell syntax errors are not. */
async function runHostile(
  { module, argument, args, value }: HostileArguments,
  bench: CaseFixture,
): Promise<void> {
  const shouldApply = safeToApply.has(module.name)
  await runModule(module, expandPlaceholders(args, bench), bench, shouldApply).catch((error: Error) => {
    const broken = /Syntax error|unexpected EOF|not a valid identifier/
    expect(error.message, `${argument}: ${value}`).not.toMatch(broken)
  })
}
