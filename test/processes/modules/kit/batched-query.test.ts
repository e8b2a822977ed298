import { execFileSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { type FileProbeRequest, probeFile } from '../../../../runner/modules/files/lib/probe.js'
import { probeFilePath } from '../../../../runner/modules/files/path/probe.js'
import type { Query } from '../../../../runner/modules/kit/batched-query.js'
import type { ProbeHost } from '../../../../runner/modules/kit/module.js'
import { probeUnit } from '../../../../runner/modules/services/systemd-probe.js'
import { shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-together-'))
const names = ['plain', 'empty', 'a b', "it's", 'back\\slash', '$(no)', 'new\nline', '-n', 'grüße', 'bytes']
for (const name of names) writeFileSync(join(dir, name), name === 'empty' ? '' : `${name}\n`)
writeFileSync(join(dir, 'bytes'), Buffer.from([0, 1, 10, 255, 10]))
mkdirSync(join(dir, 'folder'))
writeFileSync(join(dir, 'folder/plain'), 'in it')
symlinkSync('plain', join(dir, 'link'))
symlinkSync('folder', join(dir, 'folder-link'))
symlinkSync('nowhere', join(dir, 'dangling'))
execFileSync('mkfifo', [join(dir, 'fifo')])
// Read everything once, so that the access times, which the probes report, do not change during the tests.
for (const name of [...names, 'folder/plain']) readFileSync(join(dir, name))
for (const folder of [dir, join(dir, 'folder'), '/']) readdirSync(folder)

const all = [...names, 'folder', 'folder/', 'link', 'folder-link', 'dangling', 'fifo', 'none', 'no/parent']
const paths = all.map((name) => join(dir, name)).concat(`${dir}/folder/`, '~/plain', '~', '/')
const sumOfPlain = execFileSync('sha256sum', [join(dir, 'plain')], { encoding: 'utf8' }).slice(0, 64)

/** Collects the query that each probe would send, without running it. */
async function collectQueries(probes: ((host: ProbeHost) => Promise<unknown>)[]): Promise<Query[]> {
  const queries: Query[] = []
  const host = {
    query: (query: Query) => {
      queries.push(query)
      return Promise.reject(new Error('asked'))
    },
  } as unknown as ProbeHost
  for (const probe of probes) await probe(host).catch(() => undefined)
  return queries
}

const probeOptions: Omit<FileProbeRequest, 'path'>[] = [
  {},
  { follow: true, contentLimit: 100 },
  { contentLimit: 100, wantedSha: sumOfPlain },
  { contentLimit: 2, base: 'plain' },
  { hash: false },
]
const fileProbes = [0, 1, 2].flatMap((offset) =>
  paths.map((path, at) => (host: ProbeHost) => probeFile(host, { path, ...probeOptions[(at + offset) % 5] })),
)
const pathProbes = paths.flatMap((path) =>
  [false, true].map(
    (recurse) => (host: ProbeHost) =>
      probeFilePath(host, {
        path,
        recurse,
        src: 'plain',
        force: false,
        follow: true,
        modification_time: 'preserve',
        access_time: 'preserve',
      }),
  ),
)

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(dir, { recursive: true })
})

describe.each(available)('$name', ({ argv, env }) => {
  const host = localHost(argv, { ...env, HOME: dir })
  // A recursive listing of / would walk the whole machine.
  const isSmall = ({ vars }: Query) => !(vars?.path === '/' && vars.recurse === 'yes')

  test.each([
    ['files', fileProbes],
    ['paths', pathProbes],
  ])('%s: a batched script returns the same output as the individual queries', async (_what, probes) => {
    const queries = (await collectQueries(probes)).filter(isSmall)
    const { script, answers } = queries[0]!.batch!.join(queries)
    const batched = answers((await host.query(script)).stdout)
    const unbatched = await Promise.all(queries.map((query) => host.query(query)))
    expect(batched!.map(String)).toEqual(unbatched.map(({ stdout }) => stdout.toString()))
  })

  test('one path that cannot be inspected fails the whole batch', async () => {
    const queries = await collectQueries([
      (probeHost) => probeFile(probeHost, { path: join(dir, 'plain') }),
      (probeHost) => probeFile(probeHost, { path: join(dir, 'plain/below') }),
    ])
    const { script } = queries[0]!.batch!.join(queries)
    await expect(host.query(script)).rejects.toThrow('not a directory')
  })
})

test('rejects batch output that is truncated or has the wrong number of parts', async () => {
  const queries = await collectQueries(fileProbes.slice(0, 2))
  const { answers, script } = queries[0]!.batch!.join(queries)
  const end = `\n${script.vars!.mark}\n`
  expect(answers(Buffer.from(`a${end}b${end}`))!.map(String)).toEqual(['a', 'b'])
  for (const text of ['', `a${end}`, `a${end}b`, `a${end}b${end}c${end}`, `a${end}b${end}c`])
    expect(answers(Buffer.from(text)), text).toBeUndefined()
})

test('does not batch queries for a unit pattern, a user unit or no unit', async () => {
  const unitOptions = {
    daemon_reload: false,
    daemon_reexec: false,
    no_block: false,
    force: false,
    timeout: 1,
  }
  const units = [
    { unit: 'a.service', scope: 'system' as const },
    { unit: 'a*', scope: 'system' as const },
    { unit: 'a.service', scope: 'user' as const },
    { unit: undefined, scope: 'system' as const },
  ]
  const queries = await collectQueries(
    units.map((unit) => (host: ProbeHost) => probeUnit(host, { ...unitOptions, ...unit })),
  )
  expect(queries.map(({ batch }) => batch !== undefined)).toEqual([true, false, false, false])
})
