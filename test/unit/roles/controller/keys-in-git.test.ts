import { execSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'
import { needsTools } from '../../../support/tools.js'

needsTools('git')

const token = 'backups/shop/2026-03-01T040000Z/token'
const ofBackup = 'kube_ignore_keys: { path: <%= playbook_dir %>/backups/shop, layout: backups }'
const ofEarlierRuns = 'kube_ignore_earlier_keys: {}'

/** Runs a task in a work tree with these files. Returns those that `git add .` then stages. */
async function run(task: string, files: readonly string[], { before = ':', args = [] as string[] } = {}) {
  const dir = temporaryFolder(Object.fromEntries(files.map((file) => [file, 'x'])))
  const sh = (script: string) => execSync(script, { cwd: dir, encoding: 'utf8' })
  sh(`git init -q && ${before}`)
  const { exitCode, stdout, stderr } = await play(
    `- { hosts: h1, gather_facts: false, tasks: [${task}] }\n`,
    { dir, args },
  )
  expect(exitCode, stdout + stderr).toBe(0)
  const staged = sh('git add . && git ls-files').split('\n')
  return {
    staged: files.filter((file) => staged.includes(file)),
    warns: stdout.includes('git does not ignore'),
  }
}

it('ignores backups, but not the files next to them', async () => {
  expect(await run(ofBackup, [token])).toEqual({ staged: [], warns: false })
  expect(await run(ofBackup, [token, 'backups/notes.md'])).toEqual({
    staged: ['backups/notes.md'],
    warns: false,
  })
})

it('excludes new backups next to other or tracked files', async () => {
  const mixed = [token, 'backups/shop/notes.md']
  expect(await run(ofBackup, mixed, { before: 'git add backups/shop/notes.md' })).toEqual({
    staged: ['backups/shop/notes.md'],
    warns: false,
  })
})

it.each(['admin.yaml', 'a b/[x]*.yaml'])('excludes the key file %s, and no other', async (file) => {
  const task = `kube_ignore_keys: { path: '<%= playbook_dir %>/${file}', layout: kubeconfigs }`
  const others = ['other/admin.yaml', 'a b/x1.yaml']
  expect(await run(task, [file, ...others])).toEqual({ staged: others, warns: false })
})

it('refuses a tracked file, also behind a link', async () => {
  const dir = temporaryFolder({ 'keys/token': 'x', other: 'x' })
  execSync('git init -q && git add keys && ln -s keys/token link', { cwd: dir })
  const codeOf = async (file: string) => {
    const task = `kube_check_untracked: { path: ${dir}/${file} }`
    return (await play(`- { hosts: h1, gather_facts: false, tasks: [${task}] }\n`, { dir })).exitCode
  }
  expect([
    await codeOf('keys/token'),
    await codeOf('link'),
    await codeOf('other'),
    await codeOf('new'),
  ]).toEqual([2, 2, 0, 0])
})

it('ignores the directories of earlier runs, except in check mode', async () => {
  const files = [token, 'kubeconfigs/ann@shop.yaml']
  expect((await run(ofEarlierRuns, files)).staged).toEqual([])
  expect((await run(ofEarlierRuns, files, { args: ['--check'] })).staged).toEqual(files)
})

it("leaves the user's directories of the same names alone", async () => {
  const files = ['backups/postgres/monday.tar', 'kubeconfigs/README.md']
  expect(await run(ofEarlierRuns, files)).toEqual({ staged: files, warns: false })
})

it('ignores earlier backups beside other files, and warns of tracked ones', async () => {
  expect(await run(ofEarlierRuns, [token, 'backups/notes.md'])).toEqual({
    staged: ['backups/notes.md'],
    warns: false,
  })
  expect(await run(ofEarlierRuns, [token], { before: 'git add backups' })).toEqual({
    staged: [token],
    warns: true,
  })
  const files = ['kubeconfigs/ann@shop.yaml', 'kubeconfigs/README.md']
  expect(await run(ofEarlierRuns, files)).toEqual({ staged: [files[1]], warns: false })
})

it('excludes the backup copy of an ignored kubeconfig', async () => {
  const task = 'kube_ignore_keys: { path: <%= playbook_dir %>/admin.yaml, layout: kubeconfigs }'
  const copy = 'admin.yaml.71.2026-03-01@04:00:00~'
  expect(await run(task, ['admin.yaml', copy], { before: 'echo admin.yaml >.gitignore' })).toEqual({
    staged: [],
    warns: false,
  })
})
