import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { k3sPersonRequestModule as module } from '../../../../roles/kube_kubeconfig/library/k3s_person_request.js'
import { type ClusterObject, planAccess, recordOf } from '../../../../roles/lib/access/user/access.js'
import { credentialsOf, isCurrent } from '../../../../roles/lib/access/user/credentials.js'
import type { UserRequest } from '../../../../roles/lib/access/user/request.js'
import { newKey, signingRequest } from '../../../../roles/lib/pki/sign.js'
import { issue } from '../../../lab/k3s/src/pki/issue.js'
import { needsTools } from '../../../support/tools.js'

const requestOf = (options: object) =>
  (module.run(module.args.parse(options), {} as never) as { fields: { request: UserRequest } }).fields.request
const alice = (more: object = {}) => requestOf({ user: 'alice', ...more })

it('parses the options', () => {
  expect(requestOf({})).toBeNull()
  expect(alice({ user_groups: 'ops, dev,ops', lifetime: '8h' })).toMatchObject({
    groups: ['dev', 'ops'],
    seconds: 28_800,
  })
})

it.each([
  [{ user: null, role: 'edit' }, /role=edit needs -e user=NAME/],
  [{ user: '' }, /not valid for a user/],
  [{ user: '../alice' }, /not valid for a user/],
  [{ user: 'system:admin' }, /belongs to the cluster/],
  [{ user_groups: 'dev,system:masters' }, /the group system:masters belongs to the cluster/],
  [{ user_groups: 'kubeadm:cluster-admins' }, /belongs to the cluster/],
  [{ lifetime: '9m' }, /lifetime 9m is not valid/],
  [{ lifetime: 30 }, /lifetime 30 is not valid/],
  [{ role: '' }, /not the name of a ClusterRole/],
  [{ role: 'edit', namespace: '' }, /not the name of a namespace/],
  [{ role: 'edit', namespace: 'shop', all_namespaces: true }, /cannot be used with -e namespace/],
  [{ role: 'edit', all_namespaces: false }, /needs -e namespace/],
  [{ role: 'edit' }, /needs -e namespace=NAME, or -e all_namespaces=true/],
  [{ revoke: true, role: 'edit' }, /cannot be used with -e role/],
])('rejects %j', (options, message) => {
  expect(() => alice(options)).toThrow(message)
})

it('binds a role in all namespaces on request', () => {
  expect(alice({ role: 'edit', all_namespaces: true })).toMatchObject({ role: 'edit', namespace: null })
})

it('creates a signing request with a long subject that OpenSSL verifies', async () => {
  needsTools('openssl')
  const groups = [...['a', 'b', 'c', 'd'].map((letter) => letter.repeat(64)), '#0c0161', 'a\\41"b"']
  const input = await signingRequest({ name: 'zoë', groups }, newKey())
  const { stdout, stderr } = spawnSync(
    'openssl',
    ['req', '-verify', '-noout', '-subject', '-nameopt', 'utf8'],
    { input, encoding: 'utf8' },
  )
  expect(stdout + stderr).toContain('verify OK')
  expect(stdout).toContain(`${groups.map((group) => `O=${group}, `).join('')}CN=zoë`)
})

it('reuses a certificate until the request, key or CA changes, or two thirds of its lifetime have passed', () => {
  const [ca, other] = [issue({ commonName: 'ca', days: 99 }), issue({ commonName: 'ca', days: 99 })]
  const { cert, key } = issue({ commonName: 'alice', days: 30, ca })
  const entry = credentialsOf(alice(), btoa(cert), key)
  const inDays = (days: number) => Date.now() + days * 86_400_000
  expect(isCurrent(entry, alice({ role: 'view', namespace: 'a' }), ca.cert, inDays(19))).toBe(true)
  expect(isCurrent(entry, alice(), ca.cert, inDays(21))).toBe(false)
  expect(isCurrent(entry, alice(), other.cert, inDays(0))).toBe(false)
  expect(isCurrent(entry, alice({ user_groups: 'dev' }), ca.cert, inDays(0))).toBe(false)
  expect(isCurrent({ ...entry, 'client-key-data': btoa(other.key) }, alice(), ca.cert, inDays(0))).toBe(false)
  expect(isCurrent({ ...entry, 'client-certificate-data': 'damaged' }, alice(), ca.cert, inDays(0))).toBe(
    false,
  )
  expect(() => credentialsOf(alice(), btoa(cert), other.key)).toThrow(/for another key/)
})

const bindingFor = (options: object) => planAccess(alice(options), [], 0).applied[0]!
const groupBinding = (name: string, namespace: string): ClusterObject => ({
  kind: 'RoleBinding',
  metadata: { name, namespace },
  roleRef: { name: 'admin' },
  subjects: [{ kind: 'Group', name }],
})
const objects = [
  bindingFor({ role: 'view', all_namespaces: true }),
  bindingFor({ role: 'edit', namespace: 'a' }),
  bindingFor({ role: 'edit', namespace: 'b' }),
  bindingFor({ user: 'bob', role: 'edit', namespace: 'a' }),
  groupBinding('old', 'a'),
  groupBinding('ops', 'b'),
  recordOf(alice(), [
    { groups: ['old'], expires: '2020-01-01T00:00:00Z' },
    { groups: ['ops'], expires: '2040-01-01T00:00:00Z' },
  ]),
]

it.each([
  [
    { role: 'edit', namespace: 'a' },
    [],
    ['edit in a', 'view in all namespaces', 'edit in b', 'admin in b through the group ops'],
  ],
  [
    { role: 'view', namespace: 'a' },
    ['a'],
    ['view in a', 'view in all namespaces', 'edit in b', 'admin in b through the group ops'],
  ],
  [{ revoke: true, namespace: 'a' }, ['a'], ['view in all namespaces']],
  [{ revoke: true }, [undefined, 'a', 'b'], ['admin in b through the group ops']],
])('%j deletes the bindings in %j, and leaves %j', (options, namespaces, access) => {
  const plan = planAccess(alice(options), objects, Date.parse('2030-01-01'))
  expect(plan.deleted.map(({ metadata }) => metadata.namespace)).toEqual(namespaces)
  expect(plan.access.map((line) => line.replace(/ \(.*/, ''))).toEqual(access)
})
