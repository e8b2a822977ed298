import { existsSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** Runs tasks from a playbook in the subdirectory `site`, so that it differs from the working directory. */
async function run(...tasks: readonly string[]) {
  const dir = realpathSync(temporaryFolder())
  const site = `- hosts: web\n  gather_facts: false\n  environment: { PLACE: ${dir}, PART: "a b" }\n  tasks:\n`
  const files = { 'site/site.yaml': site + tasks.map((task) => `    - ${task}\n`).join('') }
  return { dir, ran: await play('- import_playbook: site/site.yaml\n', { dir, files }) }
}

it("uses the playbook's directory as the working directory of a local connection", async () => {
  const { dir, ran } = await run(
    'file: { path: cache/, state: directory }',
    'copy: { content: one, dest: ./cache/a }',
    'copy: { src: cache/a, dest: ../b, remote_src: "yes" }',
    'file: { src: a, path: cache/link, state: link }',
    'shell: { cmd: cat link >c, chdir: cache, executable: sh }',
    'command: cp cache/c d',
  )
  expect(ran.exitCode).toBe(0)
  expect(readFileSync(join(dir, 'b'), 'utf8')).toBe('one')
  expect(readFileSync(join(dir, 'site/d'), 'utf8')).toBe('one')
  expect(readlinkSync(join(dir, 'site/cache/link'))).toBe('a')
})

it("expands the host's environment variables in paths, but not unset variables or commands", async () => {
  const { dir, ran } = await run(
    'file: { path: "$PLACE/$PART/$NOT_SET/$(id)", state: directory }',
    'command: { cmd: "false", creates: "$PLACE/$PART" }',
    '{ find: { paths: "$PLACE/$PART, ." , file_type: any }, register: found }',
    'debug: { msg: "{{ found.matched }}" }',
  )
  expect(existsSync(join(dir, 'a b/$NOT_SET/$(id)'))).toBe(true)
  expect(ran.messages).toEqual(['h1: 2'])
})

it('does not expand environment variables in the paths of JavaScript playbooks', async () => {
  const { dir } = await run('file: { path: "<%= playbook_dir %>/$PART", state: directory }')
  expect(existsSync(join(dir, 'site/$PART'))).toBe(true)
})
