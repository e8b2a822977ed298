import { expect, it } from 'vitest'
import {
  kubeadmScheduledBackup,
  kubeadmTimerFiles,
} from '../../../../roles/kubeadm_backup/functions/schedule.js'

it('quotes the directory for systemd, and leaves the origin of the manifest open', () => {
  const [head, service] = kubeadmTimerFiles(
    { schedule: 'daily', argv: ['/srv/100% safe', 7], timeout: 10 },
    { cluster: 'shop', server: 's1', addresses: ['192.0.2.1'] },
  )
  expect(service!.content).toContain('scheduled.sh "/srv/100%% safe" 7\n')
  expect(JSON.parse(`{${head!.content},"identity":null}}`).origin).toEqual({
    inventory: '',
    addresses: ['192.0.2.1'],
    identity: null,
  })
})

it.each([
  ['latest', { host: 's2', name: '2026-03-02T000000Z' }],
  ['2026-03-01T000000Z', { host: 's1' }],
  ['other', { problem: expect.stringContaining('They have 2026-03-02T000000Z, 2026-03-01T000000Z') }],
])('finds the backup %s', (wanted, expected) => {
  const listed = (name: string) => ({ kubeadm_backup_list: { stdout_lines: [name] } })
  const hostvars = { s1: listed('2026-03-01T000000Z'), s2: listed('2026-03-02T000000Z'), s3: {} }
  expect(kubeadmScheduledBackup(wanted, ['s1', 's2', 's3'], hostvars)).toMatchObject(expected)
})
