/** Loads copies of the last release. test/lab/roles/earlier-roles.test.ts runs some of them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks } from '../../../runner/playbook/check/index.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { root } from '../../../scripts/roles/sources.js'
import { isSlow } from '../../slow.js'
import { temporaryFolder } from '../../support/playbook.js'
import { copyFromRelease, lastRelease, rolesOfRelease } from '../../support/releases.js'
import { filesOfRun, memoize } from '../../support/shipped-files.js'

const copyOf = (paths: readonly string[], commit: string = lastRelease) =>
  copyFromRelease(commit, temporaryFolder(), paths)
const playbooks = isSlow
  ? readdirSync(`${root}/playbooks`).filter((name) => name.endsWith('.yaml'))
  : ['apply.yaml']
const runs = playbooks.flatMap((playbook) => [`ha ${playbook}`, `kubeadm ${playbook}`])

/** Loads `INVENTORY PLAYBOOK` in a project, and returns the files of its tasks, relative to the project. */
function taskFiles(cwd: string, run: string): string[] {
  const [inventory, ...playbooks] = run.split(' ')
  const inventories = [`${root}/inventories/${inventory}.yaml`]
  const { plan } = loadPlan({ cwd, inventories, playbooks, extraVars: new Map(), files: filesOfRun() })
  return [...new Set(plan.plays.flatMap(allTasks).map(({ span }) => relative(cwd, span.file.path)))]
}

const copies = [['playbooks'], ...(isSlow ? [['playbooks', 'roles']] : [])]

it.each(copies.map((paths) => [paths]))(
  'loads a copy of %j',
  (paths) => {
    const cwd = copyOf(paths)
    const files = runs.flatMap((run) => taskFiles(cwd, run))
    expect(paths.filter((path) => !files.some((file) => file.startsWith(path)))).toEqual([])
  },
  600_000,
)

/** The roles of 0.5.0 whose copy does not fit the other shipped roles, with a run that needs the new role. */
const refused: Readonly<Record<string, string>> = {
  kube_addons: 'kubeadm addons.yaml',
  kube_plan: 'ha addons.yaml',
  kubeadm_addons: 'kubeadm addons.yaml',
}

it.each(Object.entries(refused))('refuses a single copy of %s of 0.5.0 in %s', (role, run) => {
  const cwd = copyOf([`roles/${role}`], '2eb7145b')
  expect(() => taskFiles(cwd, run)).toThrow(`${cwd}/roles/${role} replaces the shipped role ${role}`)
})

it('does not take a copy of a current role for outdated', () => {
  const table = JSON.parse(readFileSync(`${root}/roles/tsplay_aliases/outdated.json`, 'utf8'))
  const files = Object.keys(table).map((role) => `${root}/roles/${role}/${table[role].lacks}`)
  expect(files.filter((file) => !existsSync(file))).toEqual([])
})

const shippedFiles = memoize((run) => taskFiles(root, run))

/** Returns runs that together load all task files of a role. */
function runsOf(role: string): string[] {
  const seen = new Set<string>()
  const needed = runs.filter((run) => {
    const added = shippedFiles(run).filter((file) => file.startsWith(`roles/${role}/`) && !seen.has(file))
    for (const file of added) seen.add(file)
    return added.length > 0
  })
  return needed.length > 0 ? needed : ['ha apply.yaml', 'kubeadm apply.yaml']
}

if (isSlow)
  it.each(rolesOfRelease(lastRelease))(
    'loads a single copy of %s',
    (role) => {
      const cwd = copyOf([`roles/${role}`])
      for (const run of runsOf(role)) expect(() => taskFiles(cwd, run), run).not.toThrow()
    },
    600_000,
  )
