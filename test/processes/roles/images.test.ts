import { spawnSync } from 'node:child_process'
import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { shells } from '../../support/cases.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const script = fileURLToPath(new URL('../../../roles/k3s_service/files/import-images.sh', import.meta.url))

/** A fake runtime CLI that logs its arguments and stdin. */
const fakeRuntime = `#!/bin/sh
echo "$(basename "$0") $*" >>"$SEEN"
case $* in load) cat >>"$SEEN" ;; esac
exit "\${FAILS:-0}"
`

describe.each(shells())('import-images.sh under $name', ({ argv, env, close }) => {
  afterAll(close)
  const createRunner = (...names: string[]) => {
    const dir = temporaryFolder({
      ...Object.fromEntries(names.map((name) => [`bin/${name}`, fakeRuntime])),
      'bin/containerd': '',
      'k3s/ctr': '#!/bin/sh\necho the ctr of k3s; exit 1\n',
      'a.tar': 'images\n',
    })
    for (const name of [...names, 'containerd', '../k3s/ctr']) chmodSync(join(dir, 'bin', name), 0o755)
    const [command, ...rest] = argv
    return (runtime: string, more: NodeJS.ProcessEnv = {}) => {
      const { status, stdout, stderr } = spawnSync(command!, [...rest, script, runtime, join(dir, 'a.tar')], {
        encoding: 'utf8',
        env: { ...env, ...more, PATH: `${dir}/k3s:${dir}/bin:${env.PATH}`, SEEN: join(dir, 'seen') },
      })
      const seen = () => readFileSync(join(dir, 'seen'), 'utf8').replaceAll(`${dir}/`, '')
      return { status, said: (stdout + stderr).replaceAll(`${dir}/`, '').trim(), seen }
    }
  }

  test.each([
    ['docker', 'docker', 'docker load\nimages\n'],
    ['crio', 'podman', 'podman load\nimages\n'],
    [
      'containerd',
      'ctr',
      'ctr --address /run/containerd/containerd.sock --namespace k8s.io images import a.tar\n',
    ],
  ])('imports images into %s with %s only once', (runtime, name, expectedLog) => {
    const run = createRunner(name)
    expect(run(runtime)).toMatchObject({ status: 0, said: 'imported a.tar' })
    expect(run(runtime)).toMatchObject({ status: 0, said: '' })
    expect(run(runtime).seen()).toBe(expectedLog)
  })

  test('fails if CRI-O has no podman', () => {
    // The machine of the test may have one.
    const text = readFileSync(script, 'utf8').replaceAll('has_command podman', 'has_command no-podman')
    const { status, stderr } = spawnSync(argv[0]!, [...argv.slice(1), '-c', text, 'sh', 'crio'], {
      encoding: 'utf8',
      env,
    })
    expect([status, stderr]).toEqual([1, expect.stringContaining('add podman')])
  })

  test('retries a failed import on the next run', () => {
    const run = createRunner('ctr')
    expect(run('containerd', { FAILS: '1' })).toMatchObject({ status: 1 })
    expect(run('containerd')).toMatchObject({ status: 0, said: 'imported a.tar' })
  })
})

test.each([
  ['tar (child): zstd: Cannot exec: No such file or directory', 2],
  ["tar: Error opening archive: Can't initialize filter; unable to run program", 2],
  ['tar: manifest.json: Not found in archive', 0],
])('after "%s", the search for the pause image ends with %i', async (error, exitCode) => {
  const tasks = readFileSync(join(script, '../../tasks/binary/pause-image.yaml'), 'utf8').replace(
    '- import_tasks: files.yaml',
    '',
  )
  const dir = temporaryFolder({ 'tasks.yaml': tasks, 'bin/tar': `#!/bin/sh\necho "${error}" >&2; exit 2\n` })
  chmodSync(join(dir, 'bin/tar'), 0o755)
  const environment = { PATH: `${dir}/bin:${process.env.PATH}` }
  const vars = { k3s_image_archive: 'images.tar.zst' }
  const ran = await play(
    JSON.stringify([
      { hosts: 'web', gather_facts: false, environment, vars, tasks: [{ import_tasks: 'tasks.yaml' }] },
    ]),
    { dir },
  )
  expect([ran.exitCode, ran.stdout.includes('has no zstd')]).toEqual([exitCode, exitCode === 2])
})
