import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { optionTable } from '../../../runner/app/options/option-table.js'
import { runApp } from '../../../runner/app/run.js'
import { docTopics } from '../../../runner/cli/doc-topics.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { isRecording, Recording } from '../../support/ansible/recording.js'
import { temporaryFolder } from '../../support/playbook.js'

interface AnsibleVocabulary {
  readonly keywords: Readonly<Record<string, readonly string[]>>
  readonly lookups: readonly string[]
  readonly options: readonly {
    readonly names: readonly string[]
    readonly takes_value: boolean
    readonly repeats: boolean
  }[]
}
/** The keywords, lookups and options recorded from ansible-core. */
const recording = new Recording<AnsibleVocabulary>('keywords')
if (isRecording) {
  const env = { ...process.env, PYTHONDONTWRITEBYTECODE: '1' }
  const program = join(import.meta.dirname, 'ansible/keywords.py')
  const output = execFileSync('python', [program], { encoding: 'utf8', env })
  recording.write([['all', '', JSON.parse(output)]])
}
const vocabulary = recording.answer('all', '')

/** Internal attribute names that never appear in a playbook: ansible-core stores `async` as async_val, `with_…` as loop_with. */
const internal = ['async_val', 'loop_with', 'vars_val']

const [ofSupported = '', ofRefused = ''] = docTopics.get('keywords')!.text().split('\n\n')
const refused = [...ofRefused.matchAll(/^ {2}(\w+)$/gm)].map(([, name]) => name!)
/** The supported keywords, each with the places where it is allowed. */
const supported = [...ofSupported.matchAll(/^ {2}(\w+) {2}\((.*)\)$/gm)].map(([, name, where]) => ({
  name: name!,
  places: where!.split(', '),
}))
const supportedIn = (place: string) =>
  supported.filter(({ places }) => places.includes(place)).map(({ name }) => name)

describe('tsplay doc keywords', () => {
  it('lists every ansible-core keyword in every context as supported or rejected', () => {
    expect(Object.keys(vocabulary.keywords).length).toBe(7)
    const all = supported.map(({ name }) => name)
    const missing = Object.entries(vocabulary.keywords).flatMap(([place, names]) => {
      // tsplay rejects the keywords that ansible-core accepts but ignores on import_playbook.
      const known = place === 'import_playbook' ? all : supportedIn(place)
      return names
        .filter((name) => ![...known, ...refused, ...internal].includes(name))
        .map((name) => `${place}: ${name}`)
    })
    expect(missing).toEqual([])
  })

  it('lists every lookup that a task can loop over', () => {
    expect(vocabulary.lookups).toContain('items')
    const known = [...supportedIn('task'), ...refused]
    expect(vocabulary.lookups.filter((name) => !known.includes(`with_${name}`))).toEqual([])
  })
})

describe('the options of ansible-playbook', () => {
  it('are all accepted in their long and short forms', () => {
    expect(vocabulary.options.length).toBeGreaterThan(30)
    const tsplayOptions = new Map(
      Object.entries<(typeof optionTable)[keyof typeof optionTable]>(optionTable).flatMap(([name, row]) => {
        const names = [`--${name}`, ...('alias' in row ? [`--${row.alias}`] : [])]
        const short = 'short' in row ? [`-${row.short}`] : []
        const form = {
          takesValue: row.type === 'string',
          repeats: 'multiple' in row && row.type === 'string',
        }
        return [...names, ...short].map((each) => [each, { name, ...form }] as const)
      }),
    )
    for (const { names, takes_value: takesValue, repeats: appends } of vocabulary.options) {
      // Ansible prepends the values of -M.
      const repeats = appends || names.includes('-M')
      const found = names.map((name) => tsplayOptions.get(name))
      expect({ names, found }).toEqual({
        names,
        found: names.map(() => ({ name: found[0]?.name, takesValue, repeats })),
      })
    }
  })
})

describe('host, task and tag listings match those of ansible-playbook', () => {
  const firstPlaybook = `- name: first play
  hosts: web
  gather_facts: false
  tags: [p]
  roles: [r]
  tasks:
    - { name: one, debug: , tags: [b, a] }
    - { block: [{ debug: }], tags: x }
    - meta: noop
    - { name: named, meta: noop, tags: [b] }
  handlers: [{ name: h, debug: }]
- { hosts: h1, gather_facts: false, tasks: [] }
`
  const files = {
    'i.yaml': 'web: { hosts: { h1: } }\n',
    'one.yaml': firstPlaybook,
    'two.yaml': '- { hosts: all, gather_facts: false }\n',
    'roles/r/tasks/main.yaml': '- { name: in role, debug: }\n',
  }

  const listOptions = [['--list-hosts'], ['--list-hosts', '--list-tasks', '--list-tags']]
  const listings = new Recording<string>('listings')
  const baseArgs = ['-i', 'i.yaml', 'one.yaml', 'two.yaml']
  beforeAll(() => {
    if (!isRecording) return
    const cwd = mkdtempSync(join(tmpdir(), 'tsplay-listings-'))
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true })
      writeFileSync(join(cwd, name), text)
    }
    const list = (kind: readonly string[]) =>
      execFileSync('ansible-playbook', [...baseArgs, ...kind], { cwd, encoding: 'utf8' })
    listings.write(listOptions.map((kind) => [kind.join(' '), files, list(kind)]))
    rmSync(cwd, { recursive: true })
  })

  it.each(listOptions.map((kind) => ({ kind, name: kind.join(' ') })))('$name', async ({ kind, name }) => {
    const dir = temporaryFolder(files)
    const args = [...baseArgs, ...kind]
    let tsplayOutput = ''
    const neverAborted = new AbortController().signal
    const stdout = { write: (text: string) => (tsplayOutput += text) }
    const context = { stdout, stderr: stdout, colour: false, cwd: dir, interrupt: () => undefined }
    const options = parseOptions(args.map((arg) => (arg === 'i.yaml' ? `${dir}/i.yaml` : arg)))
    await runApp(options, { ...context, stop: neverAborted, abort: neverAborted })
    expect(tsplayOutput).toBe(listings.answer(name, files))
  })
})
