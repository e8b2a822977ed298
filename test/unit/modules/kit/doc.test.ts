import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { runDoc } from '../../../../runner/cli/commands/doc.js'
import { argumentsOf, docText } from '../../../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../../../runner/modules/kit/module.js'
import { unsupportedArguments } from '../../../../runner/modules/kit/unsupported-arguments.js'
import { metaActions } from '../../../../runner/playbook/plays.js'
import { directives } from '../../../../runner/playbook/read/action-names.js'
import { directiveDocs } from '../../../../runner/playbook/read/directives.js'
import { roleFlags, roleNames } from '../../../../runner/playbook/read/include/include.js'
import { findModule, modules } from '../../../support/library.js'

const docOutput = async (...names: string[]) => {
  let page = ''
  expect(await runDoc(names, (part) => (page += part))).toBe(0)
  return page
}

test('lists only top-level playbooks, and shows the options of a playbook', async () => {
  const list = await docOutput()
  expect(list).toMatch(/^scale\.yaml +Adds and removes nodes/m)
  expect(list).not.toContain('rollout.yaml')
  expect(await docOutput('scale.yaml')).toMatch(/^ {2}--replicas N \(replicas\) +the number of nodes/m)
  for (const name of ['scael.yaml', 'scale'])
    await expect(docOutput(name)).rejects.toThrow("did you mean 'scale.yaml'?")
})

test('extracts the types and defaults of arguments', () => {
  const rows = Object.fromEntries(argumentsOf(findModule('wait_for')!).map((row) => [row.name, row]))
  expect(rows.port).toMatchObject({ type: 'integer', required: false })
  expect(rows.timeout).toMatchObject({ type: 'number', default: '300' })
  expect(rows.state?.type).toBe('started | stopped | present | absent | drained')
  const copy = Object.fromEntries(argumentsOf(findModule('copy')!).map((row) => [row.name, row]))
  expect(copy.dest).toMatchObject({ type: 'text', required: true })
  expect(copy.backup).toMatchObject({ type: 'boolean', default: 'false' })
  expect(copy.mode?.type).toBe('preserve | text')
})

test('prints the page of a module as text', async () => {
  const page = await docOutput('ansible.builtin.lineinfile')
  expect(page).toContain('lineinfile: Add, replace or remove a line in a text file')
  expect(page).toContain('  regexp  (text)\n      Regular expression.')
  expect(page).toContain('examples:\n\n  - name: Remove swap from fstab')
  for (const line of page.split('\n')) expect(line.length).toBeLessThan(160)
})

test('documents the fields of a mapping argument', async () => {
  const page = await docOutput('k8s_node')
  expect(page).toContain(
    '  drain.timeout  (number, default 300)\n      Time limit for the eviction of all pods, in seconds.',
  )
  expect(page).toContain('  drain.force  (boolean, default false)')
})

test('every alias refers to an existing argument, and shadows none', () => {
  expect(docText(findModule('ufw')!)).toContain('Source address or network. Aliases: `src`, `from`.')
  for (const module of Object.values(modules)) {
    const names = argumentsOf(module).map(({ name }) => name)
    for (const [alias, name] of Object.entries(module.aliases ?? {})) {
      expect(names).toContain(name)
      expect(names).not.toContain(alias)
    }
  }
})

test('shows the type of a condition argument', async () => {
  expect(await docOutput('assert')).toContain('  that  (condition | list of conditions, required)')
})

test.each(directiveDocs)('the directive $name has a page', async ({ name, doc, freeForm }) => {
  const page = await docOutput(`ansible.builtin.${name}`)
  expect(page).toContain(`${name}: ${doc.summary}`)
  for (const example of doc.examples) {
    const [task] = parse(example) as Record<string, unknown>[]
    if (typeof task![name] === 'string') expect(page).toMatch(freeForm ? `sets ${freeForm}` : 'free_form')
  }
})

test('documents every meta action, every argument of include_role and every directive', async () => {
  const page = (await docOutput('meta')).replaceAll(/\s+/g, ' ')
  for (const action of metaActions) expect(page).toContain(`\`${action}\`: `)
  const names = argumentsOf(directiveDocs.find(({ name }) => name === 'include_role') as never)
  expect(names.map(({ name }) => name).sort()).toEqual([...roleNames, ...roleFlags, 'apply'].sort())
  const lines = (await docOutput()).trimEnd().split('\n')
  expect(lines.map((line) => line.split(' ')[0])).toEqual(expect.arrayContaining([...directives]))
})

test('lists unsupported Ansible arguments with their alternatives', async () => {
  expect(await docOutput('apt_repository')).toContain(
    'not supported, unlike in Ansible:\n  codename\n      for PPAs only',
  )
  expect(await docOutput('apt')).toContain(
    'accepted, but without effect:\n  force_apt_get, auto_install_module_deps',
  )
  expect(await docOutput('file')).toContain('  attr\n      use `command: chattr`')
  for (const [name, refused] of Object.entries(unsupportedArguments)) {
    const module = findModule(name)!
    const known = argumentsOf(module).map((row) => row.name)
    const accepted = [...known, ...Object.keys(module.aliases ?? {})]
    expect(Object.keys(refused).filter((argument) => accepted.includes(argument))).toEqual([])
  }
})

test('lists all modules, and suggests the closest name for a misspelt one', async () => {
  const lines = (await docOutput()).trimEnd().split('\n')
  expect(lines.map((line) => line.split(' ')[0])).toEqual(expect.arrayContaining(['assert', 'copy', 'user']))
  await expect(docOutput('copi')).rejects.toThrow("did you mean 'copy'?")
})

test.each(Object.values(modules))('$name: every example uses only known arguments', (module: AnyModule) => {
  const known = argumentsOf(module).map((row) => row.name)
  for (const example of module.doc.examples) {
    const [task] = parse(example) as Record<string, unknown>[]
    const key = Object.keys(task!).find((name) => findModule(name) === module)
    expect(key, example).toBeDefined()
    const given = task![key!]
    if (typeof given === 'object' && given !== null)
      expect(known).toEqual(expect.arrayContaining(Object.keys(given)))
    else if (given !== null) expect(module.freeForm).toBeDefined()
  }
  expect(docText(module)).toContain(module.doc.summary)
})
