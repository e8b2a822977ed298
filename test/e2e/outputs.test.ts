import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { program } from '../lab/program.js'
import { temporaryFolder } from '../support/playbook.js'

const hasTerminal = spawnSync('script', ['--version']).status === 0
const terminal = (setting: string): string => `script -qec '${setting} $TSPLAY' /dev/null`

it.for([
  ['a pipe that closes after the first line', '$TSPLAY | head -1', true],
  ['a closed stderr', '$TSPLAY 2>&-', true],
  ['closed stdout and stderr', '$TSPLAY >&- 2>&-', true],
  ['a dumb terminal', terminal('TERM=dumb'), hasTerminal],
  ['a terminal of 20 columns', terminal('stty cols 20 rows 5;'), hasTerminal],
  ['a terminal without a size', terminal('stty cols 0 rows 0;'), hasTerminal],
] as const)('a run completes with %s', { timeout: 120_000 }, ([, command, isPossible], { skip }) => {
  skip(!isPossible, 'the program script is missing')
  const cwd = temporaryFolder({
    'inventory.yaml': 'all: { hosts: { h1: { ansible_connection: local } } }\n',
    'play.yaml': `- hosts: all
  gather_facts: false
  tasks:
    - { name: "${'a long name '.repeat(10)}", command: seq 1000 }
    - { copy: { content: done, dest: <%= playbook_dir %>/done } }
`,
  })
  const env = {
    ...process.env,
    CI: '',
    TSPLAY: `${process.execPath} ${program} -i inventory.yaml -vv play.yaml`,
  }
  const ran = spawnSync('bash', ['-o', 'pipefail', '-c', `${command}; echo "exit $?" >code; cat done code`], {
    cwd,
    env,
    encoding: 'utf8',
  })
  expect(ran.stdout.slice(-11), ran.stdout + ran.stderr).toBe('doneexit 0\n')
})

it.skipIf(!hasTerminal).each(['apply.yaml', 'apply --yes'])(
  '%s answers Ctrl-C in a terminal while the task still runs',
  async (words) => {
    const cwd = temporaryFolder({
      'inventory.yaml': 'all: { hosts: { h1: { ansible_connection: local } } }\n',
      'apply.yaml': `- hosts: all
  gather_facts: false
  tasks:
    - block:
        - shell: cd <%= playbook_dir %>; sleep 1; touch started; until [ -e end ]; do sleep 0.1; done
          timeout: 60
        - command: touch <%= playbook_dir %>/next
      always:
        - command: touch <%= playbook_dir %>/cleaned
`,
    })
    const command = `exec ${process.execPath} ${program} ${words} -i inventory.yaml`
    const child = spawn('script', ['-qec', command, '/dev/null'], {
      cwd,
      env: { ...process.env, CI: '', TERM: 'xterm' },
    })
    const closed = once(child, 'close')
    let screen = ''
    child.stdout.on('data', (text) => (screen += text))
    await expect.poll(() => existsSync(`${cwd}/started`)).toBe(true)
    child.stdin.write('\x03')
    await expect.poll(() => screen).toContain('press Ctrl-C again')
    writeFileSync(`${cwd}/end`, '')
    expect(await closed).toEqual([130, null])
    expect(['next', 'cleaned'].filter((name) => existsSync(`${cwd}/${name}`))).toEqual(['cleaned'])
  },
)
