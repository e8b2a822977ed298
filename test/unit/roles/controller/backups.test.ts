import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { identityOfBackup, originProblem } from '../../../../roles/lib/backup/origin.js'
import { planPruning, stagingName } from '../../../../roles/lib/backup/pruning.js'
import { expiredBackups } from '../../../../roles/lib/cluster/backups.js'
import { sha256 } from '../../../../runner/library/kit.js'
import { newCluster } from '../../../support/kubeconfigs.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const backupName = (day: number) => `2026-03-0${day}T040000Z`

it.each([
  ['the oldest ones beyond the limit', [1, 2, 3, 4].map(backupName), 4, 2, [2, 1].map(backupName)],
  ['none if there are fewer than the limit', [1, 2].map(backupName), 2, 7, []],
  ['none if keep is 0', [1, 2].map(backupName), 2, 0, []],
  [
    'never the new backup, even if the clock of its server is behind',
    [1, 2, 3].map(backupName),
    1,
    1,
    [3, 2].map(backupName),
  ],
  [
    'the earlier of two backups made in the same second',
    [backupName(1), backupName(2), `${backupName(2)}-2`],
    3,
    2,
    [backupName(2), backupName(1)],
  ],
  [
    'the ninth before the tenth backup of a second',
    [`${backupName(1)}-9`, `${backupName(1)}-10`, `${backupName(1)}-11`],
    2,
    2,
    [`${backupName(1)}-10`, `${backupName(1)}-9`],
  ],
  [
    'never a backup with a custom name',
    ['before-upgrade', 'zz', `keep-${backupName(1)}`, `${backupName(1)}-keep`, ...[1, 2].map(backupName)],
    2,
    1,
    [backupName(1)],
  ],
])('selects backups to delete: %s', (_, names, newest, keep, expired) => {
  expect(expiredBackups({ names, newest: backupName(newest), keep })).toEqual(expired)
})

const [prod, test] = [newCluster(), newCluster()]

it('prunes only the backups and leftovers of this cluster, also those with a former CA', () => {
  const identity = { ca: 'a'.repeat(32) + 'b'.repeat(32), related: [prod.identity.ca] }
  const leftovers = [stagingName(backupName(1), identity), `.${backupName(1)}.part`]
  const running = [
    stagingName(backupName(1), test.identity),
    `.${backupName(5)}.part`,
    'mine.part',
    `mine.${backupName(1)}.part`,
    `.${backupName(1)}.part.mine`,
  ]
  const directories = [
    ...[prod.identity, test.identity, null, identity, identity].map((each, index) => ({
      name: backupName(index + 1),
      identity: each,
    })),
    ...[...leftovers, ...running].map((name) => ({ name, identity: null })),
  ]
  const now = Date.parse('2026-03-05T05:00Z')
  expect(planPruning({ directories, newest: backupName(5), identity, keep: 2, now })).toEqual({
    expired: [backupName(1), ...leftovers],
    foreign: [backupName(2), backupName(3)],
    needed: [],
  })
})

it('prunes nothing if the cluster of the new backup is unknown', () => {
  const directories = [
    { name: backupName(1), identity: prod.identity },
    { name: backupName(2), identity: null },
    { name: stagingName(backupName(1), prod.identity), identity: null },
    { name: backupName(3), identity: null },
  ]
  expect(planPruning({ directories, newest: backupName(3), identity: null, keep: 1, now: 0 })).toEqual({
    expired: [],
    foreign: [1, 2].map(backupName),
    needed: [],
  })
})

it.each([
  ['k3s', 'tls.tar', 'tls', 'tls/server-ca.crt'],
  ['kubeadm', 'kubernetes.tar', '.', 'pki/ca.crt'],
])('reads the CA of a backup of %s from an earlier release', (distribution, archive, member, ca) => {
  const files = temporaryFolder({ [ca]: prod.pem, [ca.replace('ca.crt', 'a.crt')]: test.pem })
  const backup = temporaryFolder({ 'manifest.json': JSON.stringify({ distribution }) })
  expect(identityOfBackup(backup)).toBeNull()
  execFileSync('tar', ['-C', files, '--sort=name', '-cf', `${backup}/${archive}`, member])
  expect(identityOfBackup(backup)).toEqual(prod.identity)
})

it('gives backups of the same second different names', () => {
  const folder = temporaryFolder({ '.a.part/a': '', '.b.part/b': '', '.c.part/c': '' })
  const script = resolve(import.meta.dirname, '../../../../roles/kube_backup/files/publish.sh')
  const publish = (name: string) => `${execFileSync('sh', [script, `${folder}/.${name}.part`, 'T'])}`
  expect(['a', 'b', 'c'].map(publish)).toEqual(['T', 'T-2', 'T-3'])
  expect(readdirSync(folder, { recursive: true }).sort().join(' ')).toBe('T T-2 T-2/b T-3 T-3/c T/a')
})

it('restores a backup unasked into its own cluster, or into one that was built again', () => {
  const origin = { identity: prod.identity, inventory: 'prod', addresses: ['192.0.2.1', '192.0.2.3'] }
  const other = { identity: test.identity, inventory: 'test', addresses: ['192.0.2.2'] }
  expect(originProblem(origin, other)).toContain('-e other_cluster=true')
  expect(originProblem(origin, { ...other, addresses: ['192.0.2.2', '192.0.2.3'] })).toBeNull()
  expect(originProblem(null, other)).toBeNull()
  for (const [key, value] of Object.entries(origin))
    expect(originProblem(origin, { ...other, [key]: value }), key).toBeNull()
})

it('a backup of kubeadm deletes only the older backups of its cluster', async () => {
  const manifestOf = ({ identity }: typeof prod) => JSON.stringify({ origin: { identity } })
  const contents = { 'manifest.json': manifestOf(prod), snapshot: '', 'kubernetes.tar': '' }
  const SHA256SUMS = Object.entries(contents)
    .map(([name, text]) => `${sha256(text)}  ${name}\n`)
    .join('')
  const staged = Object.entries({ ...contents, SHA256SUMS }).map(([name, text]) => [
    `backups/kubernetes/${stagingName(backupName(3), prod.identity)}/${name}`,
    text,
  ])
  const dir = temporaryFolder({
    [`backups/kubernetes/${backupName(1)}/manifest.json`]: manifestOf(prod),
    [`backups/kubernetes/${backupName(2)}/manifest.json`]: manifestOf(test),
    ...Object.fromEntries(staged),
  })
  const vars = { keep: 1, kubeadm_backup_name: backupName(3), kubeadm_backup_identity: prod.identity }
  const { exitCode, stdout, stderr } = await play(
    '- { hosts: server, gather_facts: false, tasks: [include_role: { name: kubeadm_backup, tasks_from: controller }] }\n',
    {
      dir,
      files: {
        'inventory.yaml': 'server: { hosts: { a: { ansible_connection: local, distribution: kubeadm } } }\n',
      },
      args: ['-e', JSON.stringify(vars)],
    },
  )
  expect(exitCode, stdout + stderr).toBe(0)
  expect(readdirSync(`${dir}/backups/kubernetes`)).toEqual([2, 3].map(backupName))
})
