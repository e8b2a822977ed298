import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { sectionsOf } from '../../../../roles/lib/status/bundle/collect.js'
import type { Secret } from '../../../../runner/secrets/secret.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { localController, runModule, shellNamed, shells } from '../../../support/cases.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay status '))
const kubectl = join(mkdtempSync(join(tmpdir(), 'tsplay-status-')), 'kubectl')
const log = `${kubectl}.log`
// These cases test the scripts under each shell. test/real/shared/broken.ts runs the modules with a real etcd.
writeFileSync(
  kubectl,
  `#!/bin/sh
for word; do case $word in /v3/*) route=$word ;; esac; done
echo "$route $(cat)" >>"$0.log"
if [ "$route" = /v3/maintenance/defragment ] && cat "$0.error" 2>/dev/null; then rm "$0.error"; exit 1; fi
echo '{"header":{"revision":"7"},"leader":"1","dbSize":"2048","errors":["alarm:NOSPACE"]}'
`,
  { mode: 0o755 },
)

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
  for (const each of [dir, join(kubectl, '..')]) rmSync(each, { recursive: true })
})

describe.each(shellNames)('under %s', (shell) => {
  const { argv, env } = shellNamed(available, shell)
  const target = () => ({ host: localHost(argv, env), controller: localController(dir) })
  const run = (module: string, args: object) => runModule(findModule(module)!, args, target(), true)
  const etcd = { distribution: 'k3s', kubectl, pki: dir, datastore: dir }

  it('kube_space refuses only a need that exceeds the disk', async () => {
    const needing = (mb: number) =>
      run('kube_space', { datastore: dir, needs: [{ path: join(dir, 'new'), mb }] })
    await needing(1)
    await expect(needing(2 ** 40)).rejects.toThrow(/not enough disk space/)
  })

  it('kube_schedule_state finds the newest complete backup, and reports that it is overdue', async () => {
    for (const [name, days] of Object.entries({ 'backup-1': 9, 'backup-2.zip': 2, 'backup-3.part': 0 })) {
      writeFileSync(join(dir, name), '')
      utimesSync(join(dir, name), 0, Date.now() / 1000 - days * 86_400)
    }
    const { fields } = await run('kube_schedule_state', {
      prefix: join(dir, 'backup-'),
      unit: 'none',
      interval: '1d',
    })
    expect(Math.round(Number(fields.age) / 86_400)).toBe(2)
    expect(fields.problem).toContain('overdue')
  })

  it('kube_server_backups follows a link, and reads the mark of a default backup', async () => {
    const server = mkdtempSync(join(dir, 'my server'))
    for (const name of ['scheduled-1', 'scheduled-2', 'token-v1']) mkdirSync(join(server, name))
    writeFileSync(join(server, 'scheduled-1/by-default'), '')
    symlinkSync(server, `${server}-link`)
    const { fields } = await run('kube_server_backups', {
      ...{ host: 's1', cluster: null, wiped: [`${server}-link`], has_own_schedule: false },
      places: [`${server}-link`, `${server}/missing`].map((directory) => ({ kind: 'sqlite', directory })),
    })
    expect(fields.backups).toMatchObject([
      { path: `${realpathSync(server)}/scheduled-1`, fate: 'delete' },
      { path: `${realpathSync(server)}/scheduled-2`, fate: 'move' },
    ])
  })

  it('kube_probe reads the disks and the alarms of etcd', async () => {
    const { fields } = await run('kube_probe', {
      ...etcd,
      etcd: true,
      unit: 'none',
      runtime: 'k3s',
      data_dir: dir,
    })
    expect(fields.probe).toMatchObject({
      disks: expect.arrayContaining([expect.objectContaining({ freeKib: expect.any(Number) })]),
      etcd: { alarms: ['NOSPACE'], hasLeader: true },
    })
  })

  it('kube_evidence cuts a long file at a line, and reads no kubeconfig', async () => {
    writeFileSync(join(dir, 'config.yaml'), `${'x'.repeat(300_000)}\nlast: line`)
    writeFileSync(join(dir, 'k3s.yaml'), 'key')
    const { fields } = await run('kube_evidence', { config: dir, data: dir })
    const sections = [...sectionsOf((fields.evidence as Secret).reveal())]
    expect(sections.filter(([name]) => name.includes(dir))).toEqual([
      [`settings${dir}/config.yaml`, 'last: line\n'],
    ])
  })

  it('kube_defragment compacts before it defragments', async () => {
    writeFileSync(log, '')
    await run('kube_defragment', { ...etcd, disarm: false })
    expect(readFileSync(log, 'utf8').trim().split('\n').slice(-2)).toEqual([
      '/v3/kv/compaction {"revision":"7","physical":true}',
      '/v3/maintenance/defragment {}',
    ])
  })

  it('kube_defragment repeats a lost request, but not a rejected one', async () => {
    const defragmentAfter = (reason: string) => {
      writeFileSync(log, '')
      writeFileSync(`${kubectl}.error`, `Error from server (${reason})`)
      return run('kube_defragment', { ...etcd, disarm: false })
    }
    await defragmentAfter('ServiceUnavailable')
    expect(readFileSync(log, 'utf8').match(/defragment/g)).toHaveLength(2)
    await expect(defragmentAfter('Forbidden')).rejects.toThrow(/Forbidden/)
  })
})
