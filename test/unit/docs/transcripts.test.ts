import { expect, it } from 'vitest'
import { playbookCommands } from '../../../runner/cli/playbook-commands.js'
import { recordedScreens } from '../../../scripts/docs/screens.js'

const screens = recordedScreens()

const commandsWithout = (fails: boolean): string[] =>
  playbookCommands()
    .map(([name]) => name)
    .filter((name) => !screens.some((each) => each.command.split(' ')[1] === name && each.fails === fails))

it('the transcripts show each command refused, and succeeding unless it needs Docker or cgroup v2', () => {
  expect(commandsWithout(true)).toEqual([])
  expect(commandsWithout(false)).toEqual(['conformance', 'docker', 'rootless'])
})

it('their output fits 80 columns', () => {
  const lines = screens.flatMap(({ output }) => output.split('\n'))
  expect(lines.filter((line) => line.length > 80)).toEqual([])
})
