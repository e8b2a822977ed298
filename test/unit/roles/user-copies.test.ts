import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { shells } from '../../support/cases.js'
import { temporaryFolder } from '../../support/playbook.js'

const script = fileURLToPath(new URL('../../../roles/k3s_server/files/user-copies.sh', import.meta.url))

const config = (...servers: string[]): string =>
  `apiVersion: v1\nclusters:\n${servers.map((server) => `- cluster:\n    server: https://${server}:6443\n  name: x\n`).join('')}`
const copy = config('127.0.0.1')

describe.each(shells())('user-copies.sh under $name', ({ argv, env, close }) => {
  afterAll(close)
  const findCopies = (files: Record<string, string>): string[] => {
    const home = temporaryFolder(files)
    const [command, ...rest] = argv
    const { status, stdout, stderr } = spawnSync(command!, [...rest, script], {
      encoding: 'utf8',
      env: { ...env, HOME: home },
    })
    expect([status, stderr]).toEqual([0, ''])
    return stdout
      .split('\n')
      .filter(Boolean)
      .map((path) => path.replace(join(home, '/'), ''))
  }

  test('finds the kubeconfig copy, its backups, and their directory if it is otherwise empty', () => {
    expect(
      findCopies({ '.kube/config': copy, '.kube/config.12.2026-12-23@12:50:55~': config('[::1]') }),
    ).toEqual(['.kube/config', '.kube/config.12.2026-12-23@12:50:55~', '.kube'])
  })

  test('ignores kubeconfigs of other clusters and unrelated files', () => {
    const several = config('127.0.0.1', 'k3s.example.com')
    expect(findCopies({ '.kube/config': several, '.kube/config.12~': config('192.0.2.1') })).toEqual([])
    expect(findCopies({ '.kube/config': copy, '.kube/mine': copy })).toEqual(['.kube/config'])
    expect(findCopies({ '.kube/config': copy, '.kube/.cache/x': '' })).toEqual(['.kube/config'])
    expect(findCopies({})).toEqual([])
  })
})
