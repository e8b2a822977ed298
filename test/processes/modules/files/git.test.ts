import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { git } from '../../../../runner/modules/files/git.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { runModule, shellNamed, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools, pathOf } from '../../../support/tools.js'

const root = mkdtempSync(join(tmpdir(), 'tsplay-git-'))
const repo = join(root, "it's one")
const env = {
  ...process.env,
  HOME: root,
  GIT_AUTHOR_NAME: 'a',
  GIT_AUTHOR_EMAIL: 'a@example.org',
  GIT_COMMITTER_NAME: 'a',
  GIT_COMMITTER_EMAIL: 'a@example.org',
}
const runGit = (...words: string[]) =>
  execFileSync('git', ['-C', repo, ...words], { env })
    .toString()
    .trim()
const commit = (text: string) => {
  writeFileSync(join(repo, 'f'), text)
  runGit('add', 'f')
  runGit('commit', '-q', '-m', text)
  return runGit('rev-parse', 'HEAD')
}
const available = shells()

needsTools('git')
beforeAll(() => {
  if (!pathOf('git')) return
  execFileSync('git', ['init', '-q', '-b', 'main', repo], { env })
  commit('one')
  runGit('tag', '-a', '-m', 'x', 'v1')
  runGit('branch', 'old')
})
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

describe.each(shellNames)('under %s', (name) => {
  const shell = shellNamed(available, name)
  const tools = mkdtempSync(join(root, 'bin-'))
  symlinkSync('/usr/bin/git', join(tools, 'git'))
  const host = localHost(shell.argv, { ...env, PATH: `${tools}:${shell.env.PATH}` })
  const runGitModule = (args: object, apply = true) =>
    runModule(git, { repo, ...args }, { host, controller: {} as never }, apply)
  const expectNoChange = async (args: object) =>
    expect((await runGitModule(args, false)).change).toBeUndefined()
  const newDest = () => join(mkdtempSync(join(root, 'to-')), 'new/clone')

  test('clones a repository, then fetches new commits', async () => {
    const dest = newDest()
    const predicted = await runGitModule({ dest }, false)
    expect(predicted.change?.summary).toEqual([`clone file://${repo} to ${dest}`])
    expect(existsSync(dest)).toBe(false)
    expect((await runGitModule({ dest })).fields).toMatchObject({
      before: null,
      after: runGit('rev-parse', 'HEAD'),
    })
    await expectNoChange({ dest })
    const next = commit(`two ${name}`)
    const change = await runGitModule({ dest }, false)
    expect(change.change?.differences?.[0]?.after).toBe(`${next}\n`)
    expect((await runGitModule({ dest })).fields.after).toBe(next)
    expect(readFileSync(join(dest, 'f'), 'utf8')).toBe(`two ${name}`)
    await expectNoChange({ dest })
    await expectNoChange({ dest, version: next })
  })

  test('switches a shallow clone between tags, branches and commits', async () => {
    const dest = newDest()
    const first = runGit('rev-parse', 'v1^{}')
    await runGitModule({ dest, version: 'v1', depth: 1 })
    await expectNoChange({ dest, version: 'v1', depth: 1 })
    const shallow = newDest()
    commit(`deeper ${name}`)
    await runGitModule({ dest: shallow, version: 'main', depth: 1 })
    expect(runGit('-C', shallow, 'rev-list', '--count', 'HEAD')).toBe('1')
    for (const version of ['main', 'old', first, 'HEAD', 'v1']) {
      const head = runGit('rev-parse', `${version}^{}`)
      await runGitModule({ dest, version })
      expect(execFileSync('git', ['-C', dest, 'rev-parse', 'HEAD'], { env }).toString().trim()).toBe(head)
      await expectNoChange({ dest, version })
    }
    await expect(runGitModule({ dest, version: 'none' })).rejects.toThrow('the repository has no none')
  })

  test('handles local changes, a changed remote URL and a non-empty dest', async () => {
    const dest = newDest()
    await runGitModule({ dest })
    writeFileSync(join(dest, 'f'), 'mine')
    await expect(runGitModule({ dest }, false)).rejects.toThrow(`${dest} has local changes:  M f`)
    await runGitModule({ dest, force: true })
    expect(readFileSync(join(dest, 'f'), 'utf8')).not.toBe('mine')
    execFileSync('git', ['-C', dest, 'remote', 'set-url', 'origin', '/nowhere'], { env })
    expect((await runGitModule({ dest })).change?.summary).toEqual([
      `fetch from file://${repo} instead of /nowhere`,
    ])
    await expectNoChange({ dest, update: false, version: 'none' })
    await expect(runGitModule({ dest: join(dest, '..') })).rejects.toThrow('is not a clone, and not empty')
    await expectNoChange({ dest: newDest(), clone: false })
  })

  test('checks out a remote branch or a shallow old commit into a dest with a trailing slash', async () => {
    commit(`newer ${name}`)
    const old = runGit('rev-parse', 'old')
    for (const given of [
      { version: 'origin/old', reference: repo },
      { version: old, depth: 1 },
      { version: old.slice(0, 9), depth: 1 },
    ]) {
      const args = { ...given, dest: `${newDest()}/` }
      expect((await runGitModule(args)).fields.after).toBe(old)
      await expectNoChange(args)
    }
  })

  test('returns the commit of a version without cloning', async () => {
    const dest = newDest()
    const { change, fields } = await runGitModule({ dest, version: 'v1', clone: false, update: false })
    expect([change, fields.after, existsSync(dest)]).toEqual([undefined, runGit('rev-parse', 'v1^{}'), false])
  })

  test('clones and updates a bare repository', async () => {
    const dest = newDest()
    await runGitModule({ dest, bare: true })
    await expectNoChange({ dest, bare: true })
    commit(`bare ${name}`)
    await runGitModule({ dest, bare: true })
    await expectNoChange({ dest, bare: true })
  })

  test('fails if the repository is unreachable', async () => {
    await expect(runGitModule({ repo: join(root, 'none'), dest: newDest() }, false)).rejects.toThrow(
      'does not',
    )
  })
})

const runWithEnv = (variables: object, args: object) =>
  runModule(
    git,
    { repo, ...args },
    { host: localHost(['sh'], { ...env, ...variables }), controller: {} as never },
    true,
  )

test.each([
  [{ version: 'tags/v1' }, 'v1^{}'],
  [{ version: 'refs/tags/v1', depth: 1 }, 'v1^{}'],
  [{ version: 'refs/heads/old' }, 'old'],
  [{ version: 'pr', refspec: '+refs/pull/5/head:refs/heads/pr' }, 'refs/pull/5/head'],
  [{ version: '5/head', refspec: '+refs/pull/*:refs/heads/*' }, 'refs/pull/5/head'],
  [
    { version: 'origin/pr/5', refspec: '+refs/pull/*/head:refs/remotes/origin/pr/*', depth: 1 },
    'refs/pull/5/head',
  ],
  [{ version: 'FETCH_HEAD', refspec: 'pull/5/head' }, 'refs/pull/5/head'],
])('checks out %j, and changes nothing in the second run', async (given, ref) => {
  runGit(
    'update-ref',
    'refs/pull/5/head',
    runGit('commit-tree', '-m', 'proposed', '-p', 'v1^{}', 'v1^{tree}'),
  )
  const args = { ...given, dest: join(mkdtempSync(join(root, 'to-')), 'clone') }
  expect((await runWithEnv({}, args)).fields.after).toBe(runGit('rev-parse', ref))
  expect((await runWithEnv({}, args)).change).toBeUndefined()
})

test('uses GIT_SSH_COMMAND from the environment', async () => {
  writeFileSync(join(root, 'ssh'), '#!/bin/sh\necho custom ssh >&2; exit 1\n', { mode: 0o755 })
  await expect(
    runWithEnv(
      { GIT_SSH_COMMAND: join(root, 'ssh') },
      { repo: 'ssh://127.0.0.1:1/a', dest: join(root, 'by-ssh') },
    ),
  ).rejects.toThrow('custom ssh')
})

test('verify_commit checks the new commit, not the one that is checked out', async () => {
  needsTools('ssh-keygen')
  const key = join(root, 'key')
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key])
  writeFileSync(`${key}.allowed`, `a@example.org ${readFileSync(`${key}.pub`)}`)
  runGit('config', '--file', join(root, '.gitconfig'), 'gpg.ssh.allowedSignersFile', `${key}.allowed`)
  runGit('-c', 'gpg.format=ssh', 'commit', '-q', '--allow-empty', `-S${key}`, '-m', 'signed')
  const args = { dest: join(root, 'signed'), verify_commit: true }
  await runWithEnv({}, args)
  for (const version of ['HEAD', 'main', commit('unsigned')])
    await expect(runWithEnv({}, { ...args, version })).rejects.toThrow('signature')
  expect(readFileSync(join(args.dest, 'f'), 'utf8')).not.toBe('unsigned')
})
