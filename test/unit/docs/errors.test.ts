import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { explainCommand } from '../../../runner/cli/commands/explain.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { type CodeDoc, diagnosticCodes } from '../../../runner/diagnostic-codes.js'
import { InputError } from '../../../runner/errors.js'
import { temporaryFolder } from '../../support/playbook.js'

const codes = Object.entries<CodeDoc>(diagnosticCodes)

/** Runs the example for a diagnostic code in check mode, and returns its output with relative paths. */
async function check(
  { files, options }: CodeDoc,
  output: string,
): Promise<{ stderr: string; stdout: string }> {
  const cwd = temporaryFolder({
    'inventory.yaml': 'all: { hosts: { web: { ansible_connection: local } } }\n',
    'site.yaml': '- hosts: all\n  tasks: [{ ping: }]\n',
    ...files,
  })
  const [stdout, stderr]: string[][] = [[], []]
  try {
    await runApp(
      parseOptions([
        '-i',
        join(cwd, 'inventory.yaml'),
        '--output',
        output,
        '--check',
        // An example with its own inventory must not connect to its hosts.
        '--connection=local',
        'site.yaml',
        ...(options?.split(' ') ?? []),
      ]),
      {
        stdout: { write: (text: string) => stdout!.push(text) },
        stderr: { write: (text: string) => stderr!.push(text) },
        colour: false,
        cwd,
        ask: () => Promise.reject(new Error('there is no terminal')),
        interrupt: () => undefined,
        stop: new AbortController().signal,
        abort: new AbortController().signal,
      },
    )
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    stderr!.push(error.message)
  }
  const shown = (parts: string[]) => parts.join('').replaceAll(`${cwd}/`, '')
  return { stderr: shown(stderr!), stdout: shown(stdout!) }
}

it.each(codes)('%s: the example prints the documented message', async (code, doc) => {
  const { stderr } = await check(doc, 'plain')
  const [start, end = ''] = doc.prints.split('…')
  expect(end || start).toMatch(new RegExp(` \\[${code}\\]$`))
  expect(stderr.split('\n').filter((line) => line.startsWith(start!) && line.endsWith(end))).toHaveLength(1)
})

it('tsplay explain CODE prints the documentation for the code', async () => {
  const parts: string[] = []
  const stream = { write: (text: string) => void parts.push(text) }
  expect(await explainCommand(['unknown-key'], { stdout: stream, stderr: stream, cwd: '/' })).toBe(0)
  const { meaning, prints } = diagnosticCodes['unknown-key']
  expect(parts.join('')).toBe(`${meaning}
Correct the name, or move the key to the place where it belongs. \`tsplay doc keywords\` lists them.

site.yaml:
  - hosts: all
    task:
      - ping:

${prints}
`)
})

it('JSON Lines output includes the structured fields of an error', async () => {
  const { stderr, stdout } = await check(diagnosticCodes['undefined-variable'], 'jsonl')
  const events = stdout.trimEnd().split('\n')
  expect(events.map((line) => JSON.parse(line))).toEqual([
    {
      v: 1,
      type: 'message',
      level: 'error',
      text: stderr,
      diagnostic: {
        code: 'undefined-variable',
        severity: 'error',
        message: "nothing defines the variable 'colour'",
        at: 'site.yaml:3:25',
        hint: 'if it may be absent: vars.colour ?? default',
      },
    },
  ])
})

it('JSON Lines output reports structured warnings before the run starts', async () => {
  const { stderr, stdout } = await check(diagnosticCodes['yaml-trap'], 'jsonl')
  const events = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(events.slice(0, 2)).toMatchObject([
    {
      type: 'message',
      level: 'warning',
      text: stderr.trimEnd(),
      diagnostic: { code: 'yaml-trap', severity: 'warning' },
    },
    { type: 'run_started' },
  ])
})
