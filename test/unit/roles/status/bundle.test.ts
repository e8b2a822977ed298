import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { bundleFiles } from '../../../../roles/lib/status/bundle/files.js'
import { tarOfTexts } from '../../../../runner/modules/files/sync/tar.js'
import { openBundle } from '../../../support/bundle.js'
import { temporaryFolder } from '../../../support/playbook.js'

const server = `secrets/data/server/token
|K10abc::server:PLANTtoken
secrets/k3s.env
|export LICENSE='PLANTlicense'
settings/config.yaml
|datastore-endpoint: postgres://k3s:PLANTdatabase@db/k3s`

const filesWith = (line: string) =>
  bundleFiles(
    [
      ['s1', server],
      ['a1', `logs/k3s.log\n|${line}`],
    ],
    { 'status.json': { evidence: [line] } },
    (text) => text.replaceAll('PLANTvault', '***'),
  )

it.each([
  'refused PLANTtoken, PLANTlicense, PLANTdatabase and PLANTvault',
  `joining with K10${'a'.repeat(64)}::node:PLANT`,
  'joining with plant1.0123456789abcdef',
  'got eyJhbGci.PLANT.c2ln',
  'Env:[]EnvVar{EnvVar{Name:A,Value:,ValueFrom:nil,},EnvVar{Name:B,Value:x, PLANT,ValueFrom:nil,},}',
  'Running kube-apiserver --oidc-client-secret=PLANT',
  `PLANT${'aB3/'.repeat(14)}`,
])('masks the logs and the findings: %s', (line) => {
  const files = filesWith(line)
  expect(files.map(([path]) => path)).toEqual([
    'status.json',
    'hosts/s1/settings/config.yaml',
    'hosts/a1/logs/k3s.log',
  ])
  expect(files.join()).not.toMatch(/plant/i)
  expect(JSON.parse(files[0]![1]).evidence).toHaveLength(1)
})

it('keeps errors, paths and digests', () => {
  const line = `Error: open /var/lib/rancher/k3s/agent/containerd/content/blobs/sha256/${'a1'.repeat(32)}: no space left`
  expect(filesWith(line).at(-1)![1]).toBe(`${line}\n`)
})

it('writes long names that tar can read', () => {
  const [archive, name] = [`${temporaryFolder()}/a.tar.gz`, `${'h'.repeat(200)}/log`]
  writeFileSync(
    archive,
    gzipSync(
      tarOfTexts([
        [`bundle/${name}`, 'ü'],
        ['bundle/b', ''],
      ]),
    ),
    { mode: 0o600 },
  )
  expect(openBundle(archive)).toEqual({ [name]: 'ü', b: '' })
})
