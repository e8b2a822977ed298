import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { satisfiesSpecifiers } from '../../../../runner/expression/pep440.js'
import { requirementsOf } from '../../../../runner/modules/packages/lib/pip.js'
import { pip } from '../../../../runner/modules/packages/pip.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { isSlow } from '../../../slow.js'
import { runModule, shellNamed, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

test.each([
  ['1.0', '', true],
  ['1.0', '==1.0.0', true],
  ['1.0.1', '==1.0', false],
  ['1.4.2', '==1.4.*', true],
  ['1.4.2', '!=1.4.*,>1', false],
  ['2.10', '>2.9,<3', true],
  ['2.0rc1', '<2.1', true],
  ['2.0rc1', '<2.0', false],
  ['2.0.post1', '>2.0', false],
  ['1!1.0', '>9', true],
  ['2.2.5', '~=2.2.1', true],
  ['2.3', '~=2.2.1', false],
  ['2.3', '~=2.2', true],
  ['1.0+abc', '==1.0', true],
  ['1.0', '@ x', undefined],
])('%s satisfies %s: %s', (version, rules, met) => expect(satisfiesSpecifiers(version, rules)).toBe(met))

test('comma-separated version specifiers belong to the preceding name', () => {
  const list = pip.args.parse({ name: 'django>1.11.1,<1.11.3,ipaddress,x[a,b]' }).name!
  expect(requirementsOf(list).map(({ text }) => text)).toEqual([
    'django>1.11.1,<1.11.3',
    'ipaddress',
    'x[a,b]',
  ])
})

/** A pip stub that keeps its installed packages in a text file. */
const pipStub = `#!/bin/sh
state=\${0%/*}/packages
case "$1 $2" in
  'list '*) cat "$state" ;;
  'install --help') echo '  --dry-run  only tell' ;;
  'install --dry-run') grep -q '^one==2$' "$state" || echo 'Would install one-2' ;;
  'uninstall '*) grep -v "^$3==" "$state" >"$state.new"; mv "$state.new" "$state"; echo "Successfully uninstalled $3-1" ;;
  'install none') echo 'ERROR: No matching distribution found for none' >&2; exit 1 ;;
  *) for word; do :; done; echo 'one==2' >"$state"; echo "Successfully installed $word" ;;
esac
`
const available = shells()
const root = mkdtempSync(join(tmpdir(), 'tsplay-pip-'))
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

describe.each(shellNames)('under %s', (name) => {
  const { argv, env } = shellNamed(available, name)
  const virtualenv = join(root, `it's ${name}`)
  const host = localHost(argv, { ...env, PATH: `${env.PATH}:${process.env.PATH}` })
  const runPip = (args: object, apply = false) =>
    runModule(pip, { virtualenv, ...args }, { host, controller: {} as never }, apply)
  const summary = async (args: object, apply = false) => (await runPip(args, apply)).change?.summary

  test('compares installed packages, predicts with a dry run, and reports the result', async () => {
    const create = `create the virtual environment ${virtualenv}`
    expect(await summary({ name: 'one' })).toEqual([create, 'install one'])
    expect(existsSync(virtualenv)).toBe(false)
    mkdirSync(join(virtualenv, 'bin'), { recursive: true })
    writeFileSync(join(virtualenv, 'bin/activate'), '')
    writeFileSync(join(virtualenv, 'bin/pip3'), pipStub, { mode: 0o755 })
    writeFileSync(join(virtualenv, 'bin/packages'), 'One==1\n')
    expect(await summary({ name: 'one<1.2' })).toBeUndefined()
    expect(await summary({ name: 'one', version: '2' })).toEqual(['install one==2'])
    expect(await summary({ name: 'one', state: 'latest' })).toEqual(['install one-2'])
    expect((await runPip({ name: 'one', state: 'latest' }, true)).fields.changed).toBe(true)
    expect(await summary({ name: 'one', state: 'latest' })).toBeUndefined()
    expect(await summary({ requirements: '/x.txt' })).toBeUndefined()
    expect(await summary({ name: ['one', 'two'], state: 'absent' })).toEqual(['remove one'])
    await expect(runPip({ name: 'none' }, true)).rejects.toThrow('pip install failed: ERROR: No matching')
  })
})

/** Writes an empty wheel to `root`. */
function writeWheel(name: string, metadata = ''): void {
  const info = join(root, `${name}-1.dist-info`)
  mkdirSync(info)
  writeFileSync(join(info, 'METADATA'), `Metadata-Version: 2.1\nName: ${name}\nVersion: 1\n${metadata}`)
  writeFileSync(join(info, 'WHEEL'), 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n')
  writeFileSync(join(info, 'RECORD'), '')
  execFileSync('python3', ['-m', 'zipfile', '-c', join(root, `${name}-1-py3-none-any.whl`), info])
}

// Each of the many starts of pip takes seconds.
if (isSlow)
  test('installs and removes packages in a real virtual environment', { timeout: 300_000 }, async () => {
    const { argv, env } = available[0]!
    const virtualenv = join(root, 'real')
    const host = localHost(argv, env)
    writeWheel('aa')
    writeWheel('bb', 'Provides-Extra: x\nRequires-Dist: aa; extra == "x"\n')
    const requirements = join(root, 'requirements.txt')
    writeFileSync(requirements, 'bb\n')
    const common = {
      virtualenv,
      virtualenv_command: 'python3 -m venv',
      extra_args: `-q --no-index -f ${root}`,
    }
    const runPip = (args: object) =>
      runModule(pip, { ...common, ...args }, { host, controller: {} as never }, true)
    expect((await runPip({ name: 'pip' })).change).toBeDefined()
    expect((await runPip({ requirements })).fields).toMatchObject({
      changed: true,
      stdout: expect.stringContaining('installed bb-1'),
    })
    expect((await runPip({ name: 'bb[x]' })).fields.stdout).toContain('Successfully installed aa-1')
    expect((await runPip({ name: 'bb[x]' })).change).toBeUndefined()
    expect((await runPip({ requirements, state: 'absent' })).fields.stdout).toContain('uninstalled bb-1')
  })
