import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { RunEvent } from '../../../runner/events.js'
import { ansibleBin, hasAnsible, pythonProject } from '../../support/python.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { run } from '../run.js'

const lab = openLab(ourLabDir())
const host = 'server-1'

const playbook = `- hosts: ${host}
  gather_facts: false
  become: true
  environment: { NOTE_WHERE: "{{ 'yes' }}" }
  tasks:
    - { name: root, note: { path: /root/note, text: "{{ item }}" }, loop: [a, b] }
    - { name: nobody, note: { path: /tmp/note }, become_user: nobody }
    - { name: login, note: { path: ~/note }, vars: { ansible_become: false, ansible_python_interpreter: /usr/bin/env python3 } }
    - { name: timeout, note: { path: /root/note, then: hang }, timeout: 8, ignore_errors: true }
    - shell: find /tmp -name '.tsplay.*.lasting' -user root -exec chown nobody {} +
    - { name: replaced, note: { path: /root/note } }
    - shell: rm /usr/bin/python3*
    - { name: no python, note: { path: /root/note }, ignore_errors: true }
`

it.skipIf(!hasAnsible)(
  'runs a Python module as several users, uploads it once per user, and cleans up',
  async () => {
    const ansible = `TSPLAY_ANSIBLE_PLAYBOOK=${ansibleBin}/ansible-playbook`
    onTestFinished(async () => void (await lab.fresh(host)))
    const dir = pythonProject(['library', 'module_utils'], { 'site.yml': playbook })
    const args = [
      ansible,
      process.execPath,
      program,
      '-i',
      join(lab.dir, 'inventory.yaml'),
      'site.yml',
      '--output',
      'jsonl',
    ]
    const { code, stdout, stderr } = await run('env', args, { cwd: dir, timeoutMs: 280_000 })
    expect(code, stdout + stderr).toBe(0)
    const events = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as RunEvent)
    const items = (name: string) =>
      events.flatMap((event) =>
        event.type === 'host_finished' && event.task.name === name ? event.result.items : [],
      )
    const results = ['root', 'nobody', 'login', 'replaced'].flatMap(items).map(({ result }) => result)

    expect(items('no python')[0]).toMatchObject({
      status: 'failed',
      message: `note is a Python module, and ${host} has no Python 3`,
    })
    expect(items('timeout')[0]).toMatchObject({ status: 'failed', message: 'timed out after 8 s' })
    expect(results.map(({ user, mode }) => `${user} ${mode}`)).toEqual(
      ['root', 'root', 'nobody', 'debian', 'root'].map((user) => `${user} 0o100600`),
    )
    // Each user gets one archive. An archive whose owner has changed is replaced.
    const archives = results.map(({ archive }) => archive)
    expect(archives.map((archive) => archives.indexOf(archive))).toEqual([0, 0, 2, 3, 4])
    const findLeftovers = () =>
      lab.exec(host, "sudo find /tmp -name '*.lasting' -o -name 'ansible*'; pgrep python")
    await expect.poll(async () => (await findLeftovers()).stdout).toBe('')
  },
)
