import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

interface Example {
  readonly title: string
  readonly playbook: string
  readonly files: Readonly<Record<string, string>>
  readonly args: readonly string[]
  readonly expectedOutput: readonly string[]
}

const page = readFileSync(new URL('../../../docs/language.md', import.meta.url), 'utf8')

/** Extracts a section's playbook, its extra files (named in a comment on their first line) and the expected output. */
function exampleOf(section: string): Example[] {
  const title = section.split('\n', 1)[0]!
  const fences = [...section.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].map(([, kind, text]) => ({
    kind,
    text: text!,
  }))
  const fileNameOf = (text: string) => /^# (\S+\.yaml)\n/.exec(text)?.[1]
  const yamlBlocks = fences.filter(({ kind }) => kind === 'yaml').map(({ text }) => text)
  const playbook = yamlBlocks.find((text) => !fileNameOf(text))
  if (!playbook) return []
  const files = yamlBlocks.flatMap((text) => (fileNameOf(text) ? [[fileNameOf(text)!, text] as const] : []))
  const args = /^# arguments: (.*)\n/.exec(playbook)?.[1]?.split(' ') ?? []
  const expectedOutput = fences
    .find(({ kind }) => kind === '')!
    .text.trim()
    .split('\n')
  return [{ title, playbook, files: Object.fromEntries(files), args, expectedOutput }]
}

const examples = page.split(/^## /m).slice(1).flatMap(exampleOf)

describe('the examples in docs/language.md', () => {
  it('cover every section', () => expect(examples.length).toBe([...page.matchAll(/^## /gm)].length))

  it.each(examples)('$title', async ({ playbook, files, args, expectedOutput }) => {
    const ran = await play(playbook, { files, args, hosts: 3 })
    expect(ran.stderr).toBe('')
    expect([...ran.messages].sort()).toEqual([...expectedOutput].sort())
    expect(ran.exitCode).toBe(0)
  })
})
