import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runInFolder, temporaryFolder } from '../../support/playbook.js'
import { hasAnsible, useAnsible } from '../../support/python.js'

const projects = resolve(import.meta.dirname, '../../support/ansible-projects')

/** Each project asserts its own results, and passes with ansible-playbook 2.19. */
describe.skipIf(!hasAnsible)('example Ansible projects', () => {
  it.each(readdirSync(projects))('%s runs successfully', async (name) => {
    useAnsible()
    const dir = temporaryFolder()
    cpSync(join(projects, name), dir, { recursive: true })
    const argsText = existsSync(join(dir, 'args'))
      ? readFileSync(join(dir, 'args'), 'utf8')
      : '-i node, -c local'
    const args = argsText
      .split(/\s+/)
      .map((word) => (word && existsSync(join(dir, word)) ? join(dir, word) : word))
    const { exitCode, stderr, events } = await runInFolder(dir, [...args.filter(Boolean), 'play.yml'], {})
    const failures = events.flatMap((event) =>
      event.type === 'host_finished' && event.result.status === 'failed' ? event.result.items : [],
    )
    expect(exitCode, `${stderr}${JSON.stringify(failures)}`).toBe(0)
  })
})
