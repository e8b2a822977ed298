import type { Draw, Subject } from '../case.js'
import { fileState } from '../states.js'

const results = 'rc stdout stderr stdout_lines stderr_lines cmd'

function commandChoices({ dice, dir }: Draw, values: Record<string, unknown[]>) {
  // Ansible fails at random if a command does not read its input.
  const reads = dice.chance(0.15)
  const guards = [`${dir}/f`, `${dir}/f*`, 'f', `${dir}/none`]
  return {
    setup: `mkdir sub\n${fileState(dice, 'f', 'one\n\ntwo\n\n', 6)}`,
    values: {
      chdir: [dir, dir, `${dir}/sub`, `${dir}/none`],
      creates: guards,
      removes: guards,
      ...values,
      ...(reads ? { cmd: ['wc -c', 'cat'], argv: [['cat']], stdin: ['a', 'a\nü\n'] } : { stdin: [] }),
    },
  }
}

export const commandSubjects: Subject[] = [
  {
    module: 'command',
    weight: 4,
    odds: { cmd: 1, argv: 0.4, chdir: 0.4, stdin: 1 },
    exclusive: [['cmd', 'argv']],
    omitted: 'executable',
    results,
    choices: (draw) =>
      commandChoices(draw, {
        cmd: [
          `cat ${draw.dir}/f`,
          `touch ${draw.dir}/f`,
          'pwd',
          'false',
          'no-such-program',
          `printf '%s|' "a b" c\\ d $HOME '$HOME' $NOT_SET ~ * > ;`,
          "printf 'a\\r\\nb\\rc\\f\\n\\n'",
        ],
        argv: [
          ['printf', '%s|', 'a b', '$HOME', '~/x', 1],
          ['mkdir', `${draw.dir}/made`],
        ],
      }),
  },
  {
    module: 'shell',
    weight: 3,
    odds: { chdir: 0.4, stdin: 1 },
    results,
    choices: (draw) =>
      commandChoices(draw, {
        cmd: [
          `echo more >> ${draw.dir}/f`,
          `cat ${draw.dir}/f | tr a-z A-Z`,
          'echo out; echo err >&2; exit 3',
          'echo $0 $PWD\numask\n',
          'false | true',
          `cat > ${draw.dir}/made <<EOF\n  a $HOME\nEOF\n`,
        ],
        executable: ['/bin/bash', '/bin/sh'],
      }),
  },
]
