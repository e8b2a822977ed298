/** Opens the files that earlier releases have written on the user's machine. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runInFolder, temporaryFolder } from '../support/playbook.js'
import { startProgram } from '../support/program.js'
import { readStoredFiles, storedPath } from '../support/stored.js'

const root = resolve(import.meta.dirname, '../..')

/** Returns the project of the fixtures, and the journal of a run that has failed at its gate. */
function projectWith(fixture: string, edit = (text: string) => text) {
  const dir = temporaryFolder(readStoredFiles('project'))
  const files = Object.entries(readStoredFiles(fixture, { PROJECT: dir, TSPLAY: root }))
  return {
    dir,
    journal: temporaryFolder(Object.fromEntries(files.map(([name, text]) => [name, edit(text)]))),
  }
}

async function tsplay(cwd: string, ...args: string[]) {
  const started = await startProgram(args, { cwd })
  return { code: await started.closed, text: started.text() }
}

it('shows a journal', async () => {
  const { dir, journal } = projectWith('journal')
  const { code, text } = await tsplay(dir, 'journal', '--journal', journal)
  expect(code).toBe(0)
  expect(text).toMatch(/Run once.*h1.*Pass the gate.*h4.*non-zero return code/s)
})

describe.each(['resume-format-1', 'resume-format-2'])('%s', (fixture) => {
  async function resume({ dir, journal }: ReturnType<typeof projectWith>) {
    writeFileSync(join(dir, 'open'), '')
    const ran = await runInFolder(
      dir,
      ['-i', join(dir, 'inventory.yaml'), '--journal', journal, '--resume', 'play.yaml'],
      {},
    )
    expect(ran.messages.toSorted(), ran.stderr).toEqual([1, 2, 3, 4].map((n) => `h${n}: shared-2`))
    return ran
  }

  it('runs all tasks again, because the version of tsplay has changed', async () => {
    const project = projectWith(fixture)
    expect((await resume(project)).stdout).toMatch(/all tasks run again.*package\.json/)
    expect(readFileSync(join(project.dir, 'ran'), 'utf8')).toBe('once\n')
  })

  it('otherwise restores the result of run_once on all hosts', async () => {
    const project = projectWith(fixture, (text) => text.replace(/^.*package\.json.*\n/m, ''))
    await resume(project)
    expect(existsSync(join(project.dir, 'ran'))).toBe(false)
  })
})

it('reads a saved plan, and refuses it only for its version', async () => {
  const dir = temporaryFolder(readStoredFiles('project'))
  const { code, text } = await tsplay(dir, 'apply', '--plan', storedPath('saved-plan.json'))
  expect([code, existsSync(join(dir, 'applied'))]).toEqual([3, false])
  expect(text).toMatch(
    /no longer holds\n +gone: tsplay 0\.5\.0\n +new: tsplay \S+\n +new: the roles and playbooks of tsplay\nSave/,
  )
})
