import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { inventoryCommand } from '../../../runner/cli/commands/inventory.js'
import { runAnsible } from '../../support/ansible/ansible.js'
import { isRecording, Recording } from '../../support/ansible/recording.js'
import { inventories } from './inventories.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-inventory-'))
afterAll(() => rmSync(dir, { recursive: true }))

function write(name: string, files: Readonly<Record<string, string>>): string {
  const home = join(dir, name.replace(/\W+/g, '-'))
  for (const [path, text] of Object.entries(files)) {
    const fullPath = join(home, path)
    mkdirSync(dirname(fullPath), { recursive: true })
    writeFileSync(fullPath, text)
    chmodSync(fullPath, text.startsWith('#!') ? 0o755 : 0o644)
  }
  return home
}

/** A query against an inventory. `argv` is valid for both `tsplay inventory` and `ansible-inventory`. */
interface Query {
  readonly name: string
  readonly files: Readonly<Record<string, string>>
  readonly home: string
  readonly argv: readonly string[]
}

const pendingQueries = inventories.map(async ({ name, sources, files, plainGraph }, index) => {
  const home = write(name, files)
  const sourceArgs = sources.flatMap((source) => [
    '-i',
    existsSync(join(home, source)) ? join(home, source) : source,
  ])
  const makeQuery = (...words: readonly string[]): Query => ({
    name: `${name}: ${words.join(' ')}`,
    files,
    home,
    argv: [...sourceArgs, ...words],
  })
  const graph = makeQuery('--graph', ...(plainGraph ? [] : ['--vars']))
  const host = /^ {12}"([^"]+)": \{$/m.exec(await runTsplayInventory(makeQuery('--list')))?.[1]
  return [makeQuery('--list'), graph, ...(index % 7 === 0 && host ? [makeQuery('--host', host)] : [])]
})
const queries: readonly Query[] = (await Promise.all(pendingQueries)).flat()

async function runTsplayInventory({ home, argv }: Query): Promise<string> {
  let stdout = ''
  const write = (text: string) => (stdout += text)
  await inventoryCommand(argv, { stdout: { write }, stderr: { write: () => undefined }, cwd: home })
  return stdout
}

const recording = new Recording<string>('inventories')
beforeAll(async () => {
  if (!isRecording) return
  const folderOf = (at: number): string => join(dir, 'asked', String(at))
  const commands = queries.map(
    ({ argv, home }, at) => [folderOf(at), { argv: ['ansible-inventory', ...argv], cwd: home }] as const,
  )
  const outputs = await runAnsible(new Map(commands), { ANSIBLE_LOCALHOST_WARNING: 'False' })
  recording.write(
    queries.map(({ name, files }, at) => {
      const { code, stdout, stderr } = outputs.get(folderOf(at))!
      if (code !== 0) throw new Error(`${name}: ${stderr}`)
      return [name, files, stdout]
    }),
  )
}, 900_000)

describe('the output matches ansible-inventory', () => {
  it.each(queries)('$name', async (query) => {
    expect(await runTsplayInventory(query)).toBe(recording.answer(query.name, query.files))
  })
})
