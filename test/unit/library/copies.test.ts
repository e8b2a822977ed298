import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { InputError } from '../../../runner/errors.js'
import { isRoleCopy, versionOfRole } from '../../../runner/library/copies.js'
import { allTasks } from '../../../runner/playbook/check/index.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { readVersion } from '../../../runner/version.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { filesOfRun } from '../../support/shipped-files.js'

const root = resolve(import.meta.dirname, '../../..')
const stamp = `tsplay_version: ${readVersion()}\n`
const inventories = [`${root}/inventories/ha.yaml`]
const load = (cwd: string, playbook: string) =>
  loadPlan({ cwd, inventories, playbooks: [playbook], extraVars: new Map(), files: filesOfRun() }).plan

function errorsOf(cwd: string, playbook: string) {
  try {
    load(cwd, playbook)
    return []
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return error.diagnostics.map(({ code, message }) => `${code}: ${message.replace(`${cwd}/`, '')}`)
  }
}

function projectWith(path: string, files = {}) {
  const cwd = temporaryFolder(files)
  cpSync(`${root}/${path}`, `${cwd}/${path}`, { recursive: true })
  return cwd
}

const restamp = (path: string, line: string) =>
  writeFileSync(path, readFileSync(path, 'utf8').replace(/ *tsplay_version: .*\n/, line))

it('states this version in each shipped role and playbook', () => {
  const roles = readdirSync(`${root}/roles`).filter((name) => !name.includes('.') && name !== 'lib')
  const playbooks = readdirSync(`${root}/playbooks`, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.yaml') && name !== 'parts/options.yaml',
  )
  expect([roles, playbooks]).toEqual([
    expect.arrayContaining(['firewall']),
    expect.arrayContaining(['apply.yaml']),
  ])
  expect(
    roles.filter((role) => versionOfRole(`${root}/roles/${role}`, diskFiles()) !== readVersion()),
  ).toEqual([])
  expect(
    playbooks.filter((name) => !readFileSync(`${root}/playbooks/${name}`, 'utf8').includes(stamp)),
  ).toEqual([])
})

describe('a copy of a role', () => {
  it('replaces the shipped role if it is of this version', () => {
    const cwd = projectWith('roles/firewall')
    appendFileSync(`${cwd}/roles/firewall/tasks/main.yaml`, '- { name: My edit, debug: { msg: mine } }\n')
    const tasks = load(cwd, 'cluster.yaml').plays.flatMap(allTasks)
    expect(
      tasks.filter(({ span }) => span.file.text.slice(span.start, span.end).includes('My edit')),
    ).not.toEqual([])
  })

  it.each([
    ['tsplay_version: 0.0.1\n', 'is from 0.0.1'],
    ['', 'has no tsplay_version'],
  ])('is refused with the line %j, also by a playbook that does not run it', (line, found) => {
    const cwd = projectWith('roles/k3s_credentials')
    restamp(`${cwd}/roles/k3s_credentials/meta/main.yaml`, line)
    expect(errorsOf(cwd, 'status.yaml')).toEqual([
      `role-copy: roles/k3s_credentials replaces the shipped role k3s_credentials, and ${found}. This is tsplay ${readVersion()}`,
    ])
  })

  it.each([
    ['tasks/main.yaml', '- removed_module: {}\n'],
    ['functions/old.ts', "export { old } from 'tsplay/roles/removed/lib/old.js'\n"],
  ])('is refused in place of the errors in its %s', (name, text) => {
    const cwd = temporaryFolder({ [`roles/firewall/${name}`]: text })
    expect(errorsOf(cwd, 'cluster.yaml')).toEqual([expect.stringMatching(/^role-copy: roles\/firewall /)])
  })

  it('reads a file of a shipped role through a relative path', async () => {
    const dir = temporaryFolder({
      'roles/k3s_reset/meta/main.yaml': stamp,
      'roles/k3s_reset/tasks/main.yaml':
        '- copy: { src: <%= role_path %>/../k3s_credentials/files/replace.sh, dest: <%= playbook_dir %>/out }\n',
    })
    const ran = await play('- { hosts: h1, gather_facts: false, roles: [k3s_reset] }\n', { dir })
    expect(ran.exitCode, ran.stdout).toBe(0)
    expect(readFileSync(`${dir}/out`, 'utf8')).toMatch(/^#!/)
  })
})

describe('a copy of a playbook', () => {
  it('runs if it is of this version', () => {
    const cwd = projectWith('playbooks')
    expect(load(cwd, 'backup.yaml').plays.filter(({ span }) => !span.file.path.startsWith(cwd))).toEqual([])
  })

  it.each([
    ['backup.yaml', '  tsplay_version: 0.0.1\n'],
    ['backup.yaml', ''],
    ['parts/k3s/backup.yaml', ''],
  ])('is refused if %s has the line %j', (name, line) => {
    const cwd = projectWith('playbooks')
    restamp(`${cwd}/playbooks/${name}`, line)
    expect(errorsOf(cwd, 'backup.yaml')).toEqual([
      expect.stringContaining(`role-copy: playbooks/${name} is a copy`),
    ])
  })

  it('is refused if it imports a shipped part without a version', () => {
    const cwd = temporaryFolder({
      'site.yaml': `- import_playbook: ${root}/playbooks/parts/shared/survey.yaml\n`,
    })
    expect(errorsOf(cwd, 'site.yaml')).toEqual([expect.stringMatching(/^role-copy: site.yaml /)])
  })

  it('is not needed: a playbook of the same name can import the shipped one', () => {
    const cwd = temporaryFolder({
      'backup.yaml': '- import_playbook: tsplay/backup.yaml\n- { hosts: server, tasks: [ping: {}] }\n',
    })
    const paths = load(cwd, 'backup.yaml').plays.map(({ span }) => span.file.path)
    expect(paths).toContain(`${root}/playbooks/parts/k3s/backup.yaml`)
    expect(paths.at(-1)).toBe(`${cwd}/backup.yaml`)
  })
})

describe('an unrelated role with the name of a shipped one', () => {
  const jinjaTask = '- debug: msg="own on {{ inventory_hostname }}"\n'
  const namesakes = Object.fromEntries(
    ['k3s_server', 'k3s_agent', 'k3s_upgrade', 'k3s_status'].map((role) => [
      `roles/${role}/tasks/main.yml`,
      jinjaTask,
    ]),
  )

  it('is skipped by a shipped playbook, if it is one of k3s-ansible', () => {
    const cwd = temporaryFolder(namesakes)
    const tasks = load(cwd, 'cluster.yaml').plays.flatMap(allTasks)
    expect(tasks.filter(({ role }) => role?.path.startsWith(cwd))).toEqual([])
  })

  it.each(['k3s_server', 'firewall'])('runs as %s in a playbook that uses no shipped role', async (role) => {
    const files = { [`roles/${role}/tasks/main.yml`]: jinjaTask }
    const ran = await play(`- { hosts: h1, gather_facts: false, roles: [${role}] }\n`, { files })
    expect(ran.messages).toEqual(['h1: own on h1'])
  })

  it.each([
    ['k3s_agent', '- debug: { msg: <%= inventory_hostname %> }\n'],
    ['k3s_agent', '- debug: { msg: plain }\n'],
    ['k3s_agent', `# tsplay: jinja\n${jinjaTask}`],
    ['firewall', jinjaTask],
  ])('counts as a copy of %s with the tasks %j', (role, tasks) => {
    const cwd = temporaryFolder({ [`roles/${role}/tasks/main.yaml`]: tasks })
    expect(isRoleCopy(`${cwd}/roles/${role}`, diskFiles())).toBe(true)
  })
})
