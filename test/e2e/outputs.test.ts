import { spawnSync } from 'node:child_process'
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
