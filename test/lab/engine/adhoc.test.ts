import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'
import { runs } from '../../support/properties.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { runOrThrow } from '../run.js'

const lab = openLab(ourLabDir())
const hosts = ['agent-1', 'server-1']
const root = '/var/tmp/tsplay-adhoc'
const actions = {
  create: (path: string) => ['-m', 'file', '-a', `path=${path} state=directory`],
  delete: (path: string) => ['-m', 'file', '-a', `path=${path} state=absent`],
  mkdir: (path: string) => ['-m', 'shell', '-a', `mkdir -p ${path}`],
  rm: (path: string) => ['-m', 'shell', '-a', `rm -rf ${path}`],
}
const command = fc.record({
  on: fc.subarray(hosts, { minLength: 1 }),
  action: fc.constantFrom('create', 'delete', 'mkdir', 'rm'),
  name: fc.constantFrom('a', 'b', 'c'),
  check: fc.constantFrom(false, false, false, true),
})
/** Checks that the third command does not also apply the second, which ran in check mode. */
const initialCommands = [
  { on: ['agent-1'], action: 'mkdir', name: 'a', check: false },
  { on: ['agent-1'], action: 'delete', name: 'a', check: true },
  { on: ['server-1'], action: 'create', name: 'b', check: false },
] as const
const commands = [...initialCommands, ...(await fc.sample(command, { numRuns: runs(5) }))]

it.each([[[]], [['--keep-connections', '60']]])(
  `runs ${commands.length} ad hoc commands exactly as given: %j`,
  { timeout: commands.length * 30_000 },
  async (options) => {
    const runtime = temporaryFolder()
    const adhoc = (...args: string[]) =>
      runOrThrow('env', [
        `XDG_RUNTIME_DIR=${runtime}`,
        process.execPath,
        program,
        'adhoc',
        '-i',
        `${lab.dir}/inventory.yaml`,
        ...args,
      ])
    onTestFinished(
      async () => void (await adhoc(hosts.join(), ...actions.delete(root), '--keep-connections', '0')),
    )
    await adhoc(hosts.join(), ...actions.create(root))
    const expected = new Set<string>()
    for (const { on, action, name, check } of commands) {
      await adhoc(on.join(), ...actions[action](`${root}/${name}`), ...(check ? ['--check'] : []), ...options)
      if (!check)
        for (const host of on)
          expected[action === 'create' || action === 'mkdir' ? 'add' : 'delete'](`${host} ${name}`)
      const found = hosts.flatMap((host) =>
        readdirSync(join(lab.dir, 'hosts', host, 'merged', root)).map((each) => `${host} ${each}`),
      )
      expect(new Set(found)).toEqual(expected)
    }
    // Only --keep-connections leaves a socket and its directory behind.
    expect(readdirSync(runtime, { recursive: true })).toHaveLength(options.length === 0 ? 0 : 2)
  },
)
