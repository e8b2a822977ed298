import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { spellingOf } from '../../../runner/app/spelling.js'
import { commandForm } from '../../../runner/cli/command-hints.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { temporaryFolder } from '../../support/playbook.js'

/** Runs `tsplay apply` with these plays, in a terminal of 60 columns. */
async function apply(plays: readonly string[], words: readonly string[] = [], vars = 'sizes: { gpus: 1 }') {
  const cwd = temporaryFolder({
    hosts: 'a ansible_connection=local\nb ansible_connection=local\n',
    'group_vars/all.yaml': `${vars}\n`,
    'apply.yaml': plays.map((play) => `- { hosts: all, gather_facts: false, ${play} }\n`).join(''),
  })
  const argv = ['-i', join(cwd, 'hosts'), '--yes', ...words]
  const { options, commandForm } = playbookRun(playbookCommand('apply')!, argv, cwd)
  let text = ''
  const stdout = { write: (more: string) => (text += more), columns: 60 }
  const { signal } = new AbortController()
  const context = { stdout, stderr: stdout, colour: false, cwd, stop: signal, abort: signal, commandForm }
  await runApp(
    { ...options, journal: join(cwd, 'journal') },
    { ...context, argv: ['apply', ...argv], interrupt: () => undefined },
  )
  return text.replaceAll(`${cwd}/`, '').replace(/ +[\d.]+ s\b/g, '')
}

const refuses = `tasks: [{ fail: { msg: 'this sentence is so long that it does not fit into one line of the terminal', remedies: [
    { text: Remove the node, command: remove-node, options: { node: a-node-with-a-name-that-is-longer-than-the-line } }] } }]`

it('a problem is wrapped between words, and ends with its whole command', async () => {
  expect(
    await apply([refuses], ['-u', 'ann']),
  ).toBe(`error on a, b: this sentence is so long that it does not fit
  into one line of the terminal
  Remove the node:
    tsplay remove-node a-node-with-a-name-that-is-longer-than-the-line -i hosts -u ann
`)
})

it('-v adds the task, and JSON keeps the message beside its parts', async () => {
  expect(await apply([refuses], ['-v'])).toContain('task: apply.yaml:1:')
  expect(await apply([refuses], ['--output', 'jsonl'])).toMatch(
    /"message":"this sentence[^"]*Remove the node: run .*"problems":\[\{"cause":"this/,
  )
})

it.each([
  ['sizes: { gpus: 1 }', '> 1 | sizes: { gpus: 1 }\n    |          ^^^^'],
  ['sizes: { key: hunter2, gpus: hunter2 }', '> 1 | sizes: … gpus: …\n    |          ^^^^'],
  ['sizes: |\n  # gpus\n  old-gpus: 1\n  gpus: hunter2', '> 4 |   gpus: …\n    |   ^^^^'],
  ['sizes: hunter2', '> 1 | sizes: …\n    | ^^^^^'],
])('the line of %j is shown without values that may be secret', async (vars, frame) => {
  const text = await apply(
    ['tasks: [{ fail: { problems: [{ cause: x, place: { setting: sizes, path: [gpus] } }] } }]'],
    [],
    vars,
  )
  expect(text).toContain(frame)
  expect(text).not.toContain('hunter2')
})

it.each([
  ['fail: { code: own-code, msg: x }', ['own-code']],
  [
    "assert: { code: own-code, that: 'false', problems: [x, { code: inner, cause: z }] }",
    ['own-code', 'inner'],
  ],
  ['fail: { msg: x, setting: sizes }', ['wrong-setting']],
])('only JSON has the codes of %s', async (task, codes) => {
  const plays = [`tasks: [{ ${task} }]`]
  const events = (await apply(plays, ['--output', 'jsonl']))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(events.find(({ type }) => type === 'host_finished').result.items[0].problems).toMatchObject(
    codes.map((code) => ({ code })),
  )
  expect(await apply(plays)).not.toContain(codes[0])
})

it('a setting that is wrong for several nodes has one frame, and each remedy once', async () => {
  const problems = ['Lower', 'Lower', 'Raise'].map(
    (remedy, at) =>
      `{ cause: node-${at}, place: { setting: sizes, path: [gpus] }, remedies: [${remedy} it] }`,
  )
  const plays = [`tasks: [{ fail: { problems: [${problems}] }, run_once: true }]`]
  expect((await apply(plays)).match(/node-\d|> 1|\w+ it$/gm)).toEqual([
    'node-0',
    'node-1',
    '> 1',
    'Lower it',
    'node-2',
    'Raise it',
  ])
  expect(await apply(plays, ['-v'])).not.toMatch(/\^\n\s*setting:/)
})

it('a known secret is masked in all parts of a problem, and no_log hides them', async () => {
  const fail =
    "fail: { msg: '<%= pw %>', remedies: [{ text: '<%= pw %>', lines: ['<%= pw %>'], repeat: true, options: { a: '<%= pw %>' } }] }"
  for (const tasks of [
    `{ set_fact: { known: '<%= pw %>' }, no_log: true }, { ${fail} }`,
    `{ ${fail}, no_log: true }`,
  ]) {
    const text = await apply([`tasks: [${tasks}]`], ['--output', 'jsonl'], 'pw: hunter2hunter2')
    expect([text.includes('"status":"failed"'), text.includes('hunter2')]).toEqual([true, false])
  }
})

it('a command that fails on one host is repeated for all', async () => {
  const text = await apply(["tasks: [{ command: 'test <%= inventory_hostname %> = a' }]"])
  expect(text).toMatch(/task:\s+apply\.yaml.*to continue from here: tsplay apply -i hosts --yes\n$/s)
})

it.each([
  ['name', '{ set_fact: { tsplay_step: [restart, a] } }', '✔ 1. restart both: 1 of 2'],
  ['name', "{ command: 'true' }", undefined],
  ['change', "{ command: 'true' }", '✔ 1. restart both'],
  ['change', "{ command: 'true', changed_when: false }", undefined],
])('a step that needs a %s is ticked after %s as %s', async (proof, task, tick) => {
  const turns = ['a', 'b'].map((host) => `{ phase: nodes, subject: ${host}, proof: ${proof} }`)
  const text = await apply([
    `tasks: [{ set_summary: { title: Plan, lines: [], outline: { steps: [{ text: restart both, turns: [${turns}] }] } } }]`,
    `vars: { tsplay_phase: nodes }, tasks: [${task}]`,
  ])
  expect([/✔.*/.exec(text)?.[0], text]).toEqual([tick, expect.stringContaining('Done')])
})

it('the run ticks the steps of its plan, and marks the one that fails before its error', async () => {
  const step = (phase: string) =>
    `{ text: ${phase} both, turns: [{ phase: ${phase}, subject: a }, { phase: ${phase}, subject: b }] }`
  const text = await apply([
    `tasks: [{ command: 'true' }, { set_summary: { title: Plan, lines: [], outline: { steps: [${['stop', 'start'].map(step)}] } } }]`,
    "vars: { tsplay_phase: stop }, serial: 1, tasks: [{ command: 'true' }]",
    "vars: { tsplay_phase: start }, tasks: [{ fail: { msg: busy, remedies: [{ text: Wait, repeat: true }] }, when: '!ansible_check_mode' }]",
  ])
  expect(text.slice(text.indexOf('✔'))).toBe(`✔ 1. stop both: 1 of 2
✔ 1. stop both
✖ 2. start both
error on a, b: busy
  Wait:
    tsplay apply -i hosts --yes
`)
})

it.each([
  [
    '-i h site.yaml -K',
    { command: 'remove-node', options: { node: 'a' } },
    '-i h remove-node.yaml -e node=a -K',
  ],
  ['scale -i h -e @v.yaml -e a=1 --yes', { command: 'cluster' }, 'apply -i h -e @v.yaml'],
  ['apply -i h --plan p.json -l a --yes', { limit: null }, 'apply -i h'],
  ['scale -i h -l a -e pw=hunter2', { options: { pool: 'gpu' } }, 'scale -i h -l a -e pw=<pw> --pool gpu'],
])('after tsplay %s, %j is spelled for that form', (typed, command, expected) => {
  const argv = typed.split(' ')
  const form = typed.startsWith('-') ? undefined : commandForm(argv[0]!, ['h'])
  expect(spellingOf(argv, ['h'], form).line(command)).toBe(`tsplay ${expected}`)
})
