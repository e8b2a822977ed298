import { describe, expect, it } from 'vitest'
import { runUnchecked } from '../../../scripts/bench/process.js'

describe.runIf(process.platform === 'linux')('a process in a terminal', () => {
  const run = (script: string, answer?: readonly [string, string]) =>
    runUnchecked(['sh', '-c', script], { hasTerminal: true, env: { CI: '1' }, ...(answer && { answer }) })

  it('has 110 columns and 50 rows, and is not told that it runs in CI', async () => {
    const { stdout } = await run(
      `test -t 1 && test -z "$CI" && stty size && printf '\\033[31mred\\033[0m' >&2`,
    )
    expect(stdout).toBe('50 110\nred')
  })

  it('gets the answer to its question, and returns its exit code', async () => {
    const finished = await run('printf "Sure? "; read -r line; echo "got $line"; exit 3', ['Sure?', 'yes'])
    expect(finished).toMatchObject({ stdout: 'Sure? yes\ngot yes\n', code: 3 })
  })
})
