import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const names = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6', 'h7', 'h8']

/** Runs a task on all hosts with a slow `mkdir`, so that concurrent tasks are likely to race. */
async function runOnAllHosts(task: string, files: Record<string, string> = {}) {
  const dir = temporaryFolder({
    ...files,
    'bin/mkdir': '#!/bin/sh\nsleep 0.3\nexec /bin/mkdir "$@"\n',
  })
  const ran = await play(
    `
- hosts: web
  gather_facts: false
  environment: { PATH: "${dir}/bin:/usr/bin:/bin" }
  tasks:
    - { file: { path: ${dir}/bin/mkdir, mode: "0755" }, run_once: true }
    - { ${task.replaceAll('DIR', dir).replaceAll('HOST', '<%= inventory_hostname %>')} }
`,
    { dir, hosts: names.length },
  )
  expect(ran.trace.filter((line) => line.endsWith('failed'))).toEqual([])
  expect(ran).toMatchObject({ exitCode: 0, stderr: '' })
  return dir
}

it.each([
  'file: { path: "DIR/a/b/HOST", state: directory }',
  'file: { path: "DIR/a/b/HOST", state: directory, mode: "0755" }',
  'lineinfile: { path: "DIR/a/b/HOST", line: x, create: true }',
])('several hosts can create the same parent directories concurrently: %s', async (task) => {
  for (const keyword of [', delegate_to: localhost', ''])
    expect(readdirSync(join(await runOnAllHosts(task + keyword), 'a/b')).sort()).toEqual(names)
})

it('the scripts of a delegated module do not overlap', async () => {
  const validate = "sh -c '/bin/mkdir DIR/busy && sleep 0.1 && rmdir DIR/busy' %s"
  await runOnAllHosts(
    `copy: { dest: "DIR/HOST", content: x, validate: "${validate}" }, delegate_to: localhost`,
  )
})

const barrierScript = 'cd "$1"; touch "here-$2"; until [ "$(ls here-* | wc -l)" = 8 ]; do sleep 0.1; done\n'

it.each([
  'command: "sh DIR/meet.sh DIR HOST"',
  'shell: "sh DIR/meet.sh DIR HOST"',
  'script: "meet.sh DIR HOST"',
])('delegated commands run concurrently: %s', async (task) => {
  await runOnAllHosts(`${task}, delegate_to: localhost, timeout: 15`, {
    'meet.sh': `#!/bin/sh\n${barrierScript}`,
  })
})

it.each(['when: false', 'loop: []'])(
  'a setup that runs once and is skipped shares no facts: %s',
  async (keyword) => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - { setup: { gather_subset: [min] }, when: own === 1 }
    - { setup: { gather_subset: [min] }, run_once: true, ${keyword} }
    - debug: { msg: "<%= 'facts' in hostvars[inventory_hostname] %>" }
`,
      { hosts: 2 },
    )
    expect(ran.messages).toEqual(['h1: true', 'h2: false'])
  },
)
