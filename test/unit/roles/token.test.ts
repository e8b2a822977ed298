import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { shells } from '../../support/cases.js'
import { temporaryFolder } from '../../support/playbook.js'

const script = fileURLToPath(new URL('../../../roles/k3s_credentials/files/replace.sh', import.meta.url))

describe.each(shells())('replace.sh under $name', ({ argv, env, close }) => {
  afterAll(close)

  it('replaces the token in place, and creates no temporary files in check mode', () => {
    const dir = temporaryFolder({
      'units/k3s.service.env': "K3S_TOKEN='old-token'\nOTHER=old-token\n",
      'units/k3s.service': '[Service]\n',
      'data/server/token': 'K10ab::server:old-token\n',
    })
    const run = (action: string): string[] => {
      const [command, ...rest] = argv
      const words = [script, action, 'k3s', join(dir, 'units'), join(dir, 'data')]
      const { status, stdout, stderr } = spawnSync(command!, [...rest, ...words], {
        encoding: 'utf8',
        env,
        input: 'old-token\nnew-token\n',
      })
      expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
      return stdout.trim().split('\n').filter(Boolean)
    }
    const files = ['units/k3s.service.env', 'data/server/token'].map((name) => join(dir, name))
    // The mtime of a directory changes when a file is created or deleted in it.
    const times = () => ['units', 'data/server'].map((name) => statSync(join(dir, name)).mtimeMs)
    const before = times()
    expect(run('look')).toEqual(files)
    expect(times()).toEqual(before)
    // The script must not print file names: under no_log, they would be masked in all later output.
    expect(run('write')).toEqual(['changed'])
    expect(files.map((path) => readFileSync(path, 'utf8'))).toEqual([
      "K3S_TOKEN='new-token'\nOTHER=old-token\n",
      'K10ab::server:new-token\n',
    ])
    expect(readdirSync(join(dir, 'units')).sort()).toEqual(['k3s.service', 'k3s.service.env'])
    expect(run('look')).toEqual([])
  })
})
