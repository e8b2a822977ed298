import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { isRecording, Recording } from '../../support/ansible/recording.js'
import { temporaryFolder } from '../../support/playbook.js'
import { startProgram } from '../../support/program.js'
import { ansibleBin, hasAnsible, pythonProject, useAnsible } from '../../support/python.js'

const recording = new Recording<unknown>('python')
const playbookName = 'same.yml'

it.skipIf(!hasAnsible)(
  'produces the same results as ansible-playbook for Python modules and plugins',
  { timeout: 280_000 },
  async () => {
    useAnsible()
    const cwd = pythonProject(['.'])
    const playbook = readFileSync(join(cwd, playbookName), 'utf8')
    const argsFor = (out: string) => ['-i', 'inventory', playbookName, '-e', `out=${out}`]
    const resultsIn = (out: string): unknown =>
      // Ansible leaves this internal field in the results of modules.
      JSON.parse(readFileSync(join(out, 'results.json'), 'utf8'), (key, value) =>
        key === 'ansible_parsed' ? undefined : value,
      )
    if (isRecording) {
      const out = temporaryFolder()
      execFileSync(join(ansibleBin, 'ansible-playbook'), argsFor(out), { cwd, stdio: 'ignore' })
      recording.write([[playbookName, playbook, resultsIn(out)]])
    }
    const out = temporaryFolder()
    const run = await startProgram(argsFor(out), { cwd })
    expect(await run.closed, run.text()).toBe(0)
    expect(resultsIn(out)).toEqual(recording.answer(playbookName, playbook))
    const [notice] = run.text().split('▶')
    expect(notice).toMatch(/on hosts: community\.general\.sudoers \(.*same\.yml:22:7\)/)
    expect(notice).toContain('on hosts: ansible.builtin.lineinfile, for attributes')
    expect(notice).toContain('on the controller: inventory plugin ansible.builtin.constructed')
  },
)
