import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { bashrcLine, planCopy, planRemoval } from '../../../roles/lib/k3s/user-kubeconfig.js'
import { sha256 } from '../../../runner/library/kit.js'
import { newCluster } from '../../support/kubeconfigs.js'

const [current, former, other] = [newCluster(), newCluster(), newCluster()]
const server = { admin: stringify(current.admin), cluster: former.identity }
const home = (files: Record<string, string | undefined>, bashrc = [bashrcLine]) => ({
  files: new Map(Object.entries(files).map(([name, text]) => [name, { text, isPrivate: true }])),
  bashrc,
})
const edited = (changes: object) => stringify({ ...current.admin, ...changes })
const otherText = stringify(other.admin)

it.each<[string, Record<string, string>]>([
  ['an older certificate', { config: edited({ users: [{ name: 'default', user: current.credentials() }] }) }],
  ['a former CA', { config: stringify(former.admin) }],
  ['a recorded digest', { config: otherText, '.tsplay': `${sha256(otherText)}\n` }],
])('replaces and removes a copy with %s', (_, files) => {
  expect(planCopy(home(files), server)).toEqual({ write: 'config', remove: [] })
  expect(planRemoval(home(files), server)).toEqual({ remove: Object.keys(files), bashrc: 'remove' })
})

it.each([
  ['another cluster on the loopback address', otherText],
  ['a second cluster', edited({ clusters: [...current.admin.clusters, { name: 'b', cluster: {} }] })],
  ['a token', edited({ users: [{ name: 'default', user: { token: 'only-copy' } }] })],
  ["the user's certificate", edited({ users: [{ name: 'default', user: current.credentials('bob') }] })],
  ['a comment', `# mine\n${server.admin}`],
  ['no YAML', 'a: ['],
  ['no readable text', undefined],
])('keeps a file with %s', (_, config) => {
  expect(planCopy(home({ config }, []), server)).toEqual({ write: 'tsplay-k3s.yaml', remove: [] })
  const both = home({ config, 'tsplay-k3s.yaml': server.admin }, [])
  expect(planRemoval(both, server)).toEqual({ remove: ['tsplay-k3s.yaml'] })
})

it('sets KUBECONFIG only if the user does not', () => {
  const files = { config: server.admin }
  expect(planCopy(home(files, []), server)).toEqual({ remove: [], bashrc: 'add' })
  expect(planCopy(home(files, ['export KUBECONFIG=~/.kube/config:~/b']), server)).toEqual({ remove: [] })
})

it('puts back the last file that an earlier release moved aside', () => {
  const [first, second, copy] = ['1', '2', '3'].map((pid) => `config.${pid}.2026-12-23@12:50:55~`)
  const files = { [first!]: 'a', [second!]: otherText, [copy!]: server.admin, config: server.admin }
  expect(planRemoval(home(files, []), server)).toEqual({ remove: [copy, 'config'], restore: second })
})
