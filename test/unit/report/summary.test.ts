import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createPlainReporter } from '../../../runner/report/plain.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const site = `- hosts: all
  gather_facts: false
  tasks:
    - { set_fact: { key: s3cr3t-value }, no_log: true }
    - set_summary: { title: Plan, lines: [replaced] }
    - set_summary: { title: Plan, lines: ["  use <%= key %>", "two\\nlines"], data: { keys: [<%= key %>] } }
`

it('set_summary appears in the last JSON event, without secrets', async () => {
  const { events } = await play(site, { hosts: 2 })
  expect(events.at(-1)).toMatchObject({
    summaries: [{ title: 'Plan', lines: ['  use ***', 'two\nlines'], data: { keys: ['***'] } }],
  })
})

it('set_summary appears at the end of the plain output and in the HTML report', async () => {
  const page = join(temporaryFolder(), 'run.html')
  const { events } = await play(site, { args: ['--report', `html=${page}`] })
  let stdout = ''
  const reporter = createPlainReporter({ colour: false, verbosity: 0, write: (text) => (stdout += text) })
  for (const event of events) reporter.handle(event)
  expect(stdout).toMatch(/\n\nPLAN\n {2}use \*\*\*\ntwo ⏎ lines\n$/)
  expect(readFileSync(page, 'utf8')).toContain(
    '"summaries":[{"title":"Plan","text":"  use ***\\ntwo ⏎ lines"}]',
  )
})

it('diff_mask masks both sides of a template diff, but not the file', async () => {
  const dir = temporaryFolder()
  const files = { 'templates/a.ejs': 'port: 2\nKey: new\n', 'a.conf': 'port: 1\nkey: old\n' }
  const task = `template: { src: a.ejs, dest: ${dir}/a.conf, diff_mask: ['(?<=^key: ).+'] }`
  const ran = await play(`- { hosts: all, gather_facts: false, tasks: [${task}] }\n`, {
    dir,
    files,
    args: ['--diff'],
  })
  expect(ran.stdout).toContain(
    JSON.stringify({ before: 'port: 1\nkey: ***\n', after: 'port: 2\nKey: ***\n' }).slice(1),
  )
  expect(readFileSync(join(dir, 'a.conf'), 'utf8')).toBe('port: 2\nKey: new\n')
})

it('no_log hides the result even if it is true only for a later loop item', async () => {
  const task = `{ debug: { msg: "<%= item.repeat(5) %>" }, loop: [a, b], no_log: "<%= item === 'b' %>" }`
  const ran = await play(`- { hosts: all, gather_facts: false, tasks: [${task}] }\n`)
  expect([ran.exitCode, ran.stdout.includes('bbbbb')]).toEqual([0, false])
})
