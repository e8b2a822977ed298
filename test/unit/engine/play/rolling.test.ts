import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** Runs a play with `serial: 1` on three hosts. `log` contains the lines that its commands wrote, in order. */
async function runRolling(tasks: string, more: { hosts?: number; args?: readonly string[] } = {}) {
  const dir = temporaryFolder()
  const log = join(dir, 'log')
  const ran = await play(
    `- hosts: web\n  serial: 1\n  gather_facts: false\n  vars: { log: ${log}, dir: ${dir} }\n  tasks:\n${tasks.replace(/^/gm, '    ')}`,
    { dir, hosts: 3, ...more },
  )
  expect(ran.stderr).toBe('')
  return { ...ran, dir, log: existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [] }
}

/** A barrier task that succeeds only if all three hosts run it concurrently. */
const barrierTask = `- name: Meet
  inspect:
    script: |
      touch <%= dir %>/here-<%= own %>
      for try in $(seq 100); do
        [ -e <%= dir %>/here-1 ] && [ -e <%= dir %>/here-2 ] && [ -e <%= dir %>/here-3 ] && exit 0
        sleep 0.1
      done
      exit 1
`

describe('a play with serial', () => {
  it('probes all hosts concurrently if nothing changes, and reports them in order', async () => {
    const { exitCode, trace, events, stats } = await runRolling(
      `${barrierTask}- name: Look\n  file: { path: <%= dir %>, state: directory }\n`,
    )
    expect(exitCode).toBe(0)
    expect(trace).toEqual(['h1', 'h2', 'h3'].flatMap((host) => [`Meet ${host}: ok`, `Look ${host}: ok`]))
    expect(events.filter(({ type }) => type === 'batch_started')).toMatchObject([
      { index: 1, of: 3, hosts: ['h1'] },
      { index: 2, of: 3, hosts: ['h2'] },
      { index: 3, of: 3, hosts: ['h3'] },
    ])
    expect(stats.h3).toMatchObject({ ok: 2, changed: 0 })
  })

  it('probes only as many batches at once as occupy the forks', async () => {
    const probe = (name: string) =>
      `- shell: echo ${name} <%= own %> >><%= log %>\n  changed_when: false\n  check_mode: false\n`
    const { log } = await runRolling(probe('first') + probe('second'), { args: ['--forks', '2'] })
    expect(log.slice(4)).toEqual(['first 3', 'second 3'])
  })

  it('applies changes to one host at a time, once each', async () => {
    const { log, trace } = await runRolling(
      `- name: Restart
  shell: echo begin <%= own %> >>"$log"; sleep 0.1; echo end <%= own %> >>"$log"
  environment: { log: <%= log %> }
`,
    )
    expect(log).toEqual(['begin 1', 'end 1', 'begin 2', 'end 2', 'begin 3', 'end 3'])
    expect(trace).toEqual(['Restart h1: changed', 'Restart h2: changed', 'Restart h3: changed'])
  })

  it('changes only the hosts that need it, in batch order', async () => {
    const { trace, log, stats } = await runRolling(
      `- name: Write
  copy: { content: new, dest: <%= dir %>/two }
  when: own === 2
- name: Count
  shell: echo <%= own %> >><%= log %>
  when: own === 2
`,
    )
    expect(log).toEqual(['2'])
    expect(trace).toEqual([
      'Write h1: skipped',
      'Count h1: skipped',
      'Write h2: changed',
      'Count h2: changed',
      'Write h3: skipped',
      'Count h3: skipped',
    ])
    expect(stats.h2).toMatchObject({ changed: 2 })
  })

  it('exposes variables set by earlier batches', async () => {
    const { messages } = await runRolling(
      `- set_fact: { sum: "<%= own + (hostvars['h' + (own - 1)]?.sum ?? 0) %>" }
- debug: { msg: <%= sum %> }
`,
    )
    expect(messages).toEqual(['h1: 1', 'h2: 3', 'h3: 6'])
  })

  it('lets a batch test whether an earlier batch set a variable', async () => {
    const { messages } = await runRolling(
      `- set_fact: { seen: true }
  when: own === 1
- debug: { msg: "<%= 'seen' in hostvars.h1 %>" }
`,
    )
    expect(messages).toEqual(['h1: true', 'h2: true', 'h3: true'])
  })

  it('runs set_stats and add_host exactly once per host', async () => {
    const { events, stats } = await runRolling(
      `- set_stats: { data: { count: 1 }, aggregate: true }
- add_host: { name: new-<%= own %>, groups: more }
`,
    )
    expect(events.at(-1)).toMatchObject({ type: 'run_finished', custom: { run: { count: 3 } } })
    expect(stats.h1).toMatchObject({ failed: 0 })
  })

  it('stops after a batch in which all hosts fail', async () => {
    const { exitCode, trace } = await runRolling(
      `- name: Check
  assert: { that: own !== 2 }
`,
    )
    expect(exitCode).toBe(2)
    expect(trace).toEqual(['Check h1: ok', 'Check h2: failed'])
  })

  it('predicts the changes of each batch in check mode', async () => {
    const { trace, dir } = await runRolling(
      `- name: Write\n  copy: { content: text, dest: <%= dir %>/new-<%= own %> }\n`,
      {
        args: ['--check'],
      },
    )
    expect(trace).toEqual(['Write h1: changed', 'Write h2: changed', 'Write h3: changed'])
    expect(existsSync(join(dir, 'new-1'))).toBe(false)
  })
})
