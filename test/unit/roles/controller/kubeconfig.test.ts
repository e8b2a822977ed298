import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { kubeconfigProblem, kubeconfigText } from '../../../../roles/lib/access/file.js'
import {
  addCluster,
  type ClusterAccess,
  type Kubeconfig,
  removeCluster,
} from '../../../../roles/lib/access/kubeconfig.js'
import { fromYaml } from '../../../../runner/library/kit.js'
import { newCluster } from '../../../support/kubeconfigs.js'

const [prod, test] = [newCluster(), newCluster()]
const server = 'https://192.0.2.1:6443'
const access: ClusterAccess = { name: 'shop', server, admin: prod.admin, inventory: 'prod', use: false }
const add = (existing: Kubeconfig, more: Partial<ClusterAccess> = {}) =>
  addCluster(existing, { ...access, ...more })
const withProd = add({}).kubeconfig
const suffixed = ({ identity }: typeof prod) => `shop-${identity.ca.slice(0, 8)}`
const ofTest = { admin: test.admin, server: 'https://192.0.2.2:6443', inventory: 'test' }
const alice = ({ credentials }: typeof prod) => ({
  name: 'alice@shop',
  namespace: null,
  credentials: { ...credentials('alice'), extensions: [{ name: 'tsplay.dev/user', extension: {} }] },
})

function expectKept(after: Kubeconfig, before: Kubeconfig): void {
  for (const list of ['clusters', 'users', 'contexts'] as const)
    expect(after[list]).toEqual(expect.arrayContaining([...(before[list] ?? [])]))
}

describe('addCluster', () => {
  it('creates a kubeconfig, and changes nothing the second time', () => {
    expect(withProd).toMatchObject({
      kind: 'Config',
      'current-context': 'shop',
      clusters: [{ name: 'shop', cluster: { ...prod.admin.clusters[0]!.cluster, server } }],
      users: [{ name: 'shop', user: prod.admin.users[0]!.user }],
      contexts: [{ name: 'shop', context: { cluster: 'shop', user: 'shop' } }],
    })
    expect(add(withProd, { inventory: 'moved' })).toEqual({
      kubeconfig: withProd,
      context: 'shop',
      warning: null,
    })
  })

  it("keeps the user's own address for a moved or rebuilt cluster, until it is undone", () => {
    const via = 'https://127.0.0.1:16443'
    const tunnelled = add(withProd, { via }).kubeconfig
    const own = { name: 'shop', cluster: { server: via, 'tls-server-name': 'kubernetes' } }
    for (const more of [{}, { server: ofTest.server }, { admin: test.admin }])
      expect(add(tunnelled, more).kubeconfig.clusters).toMatchObject([own])
    expect(add(tunnelled).kubeconfig).toEqual(tunnelled)
    expect(add(tunnelled, ofTest).kubeconfig.clusters).toMatchObject([
      own,
      { cluster: { server: ofTest.server } },
    ])
    expect(add(tunnelled, { via: 'default' }).kubeconfig).toEqual(withProd)
  })

  it('names the option that replaces the context of a deleted cluster', () => {
    expect(add(withProd, ofTest).warning).toMatch(/deleted cluster, add .*replace.context/)
  })

  it('takes only the inline CA, certificate and key from the server', () => {
    const { cluster } = prod.admin.clusters[0]!
    const { user } = prod.admin.users[0]!
    const admin = {
      clusters: [
        {
          name: 'default',
          cluster: { ...cluster, 'proxy-url': 'socks5://p', 'certificate-authority': '/ca' },
        },
      ],
      users: [{ name: 'default', user: { ...user, exec: { command: 'login' }, tokenFile: '/token' } }],
    }
    expect(add({}, { admin }).kubeconfig).toEqual(withProd)
    expect(add({ ...withProd, clusters: [] }, { admin }).context).toBe('shop')
  })

  it('refuses a server whose credentials are not inline', () => {
    const admin = {
      ...prod.admin,
      users: [{ name: 'default', user: { 'client-certificate': '/admin.crt' } }],
    }
    expect(() => add({}, { admin })).toThrow(/has no client-certificate-data/)
  })

  it('renews the credentials, and keeps the fields that the user has added', () => {
    const edited = {
      'current-context': 'mine',
      clusters: [
        { name: 'shop', cluster: { ...prod.admin.clusters[0]!.cluster, 'proxy-url': 'socks5://p' } },
      ],
      users: [{ name: 'shop', user: { ...prod.credentials(), as: 'bob' } }],
      contexts: [{ name: 'shop', context: { cluster: 'shop', user: 'shop', namespace: 'front' } }],
    }
    expect(add(edited).kubeconfig).toMatchObject({
      ...edited,
      clusters: [{ cluster: { server, 'proxy-url': 'socks5://p' } }],
      users: [{ user: { ...prod.admin.users[0]!.user, as: 'bob' } }],
    })
    expect(add(edited, { use: true }).kubeconfig['current-context']).toBe('shop')
  })

  it.each([
    ['another address and inventory', ofTest],
    ['the same address', { ...ofTest, server }],
    ['the same inventory', { ...ofTest, inventory: 'prod' }],
  ])('gives another name to a cluster with %s', (_, other) => {
    const { kubeconfig, context, warning } = add(withProd, other)
    expectKept(kubeconfig, withProd)
    expect([kubeconfig['current-context'], context]).toEqual(['shop', suffixed(test)])
    expect(warning).toContain(context)
    expect(add(kubeconfig, other).kubeconfig).toEqual(kubeconfig)
    expect(add(kubeconfig).kubeconfig).toEqual(kubeconfig)
  })

  it.each<[string, Kubeconfig]>([
    ['cluster', { clusters: [{ name: 'shop', cluster: { server, 'insecure-skip-tls-verify': true } }] }],
    ['user', { users: [{ name: 'shop', user: { token: 'only-copy' } }] }],
    ['context', { contexts: [{ name: 'shop', context: { cluster: 'c', user: 'u' } }] }],
    ['token for this cluster', { ...withProd, users: [{ name: 'shop', user: { token: 'only-copy' } }] }],
    [
      'certificate for this cluster',
      { ...withProd, users: [{ name: 'shop', user: prod.credentials('bob') }] },
    ],
  ])("keeps the user's %s with the same name", (_, existing) => {
    const { kubeconfig, context } = add(existing)
    expectKept(kubeconfig, existing)
    expect(context).toBe(suffixed(prod))
  })

  it.each([
    ['was built again', { admin: test.admin }],
    ['has a new CA', { ...ofTest, formerCas: `${prod.identity.ca}\n` }],
    ['is to replace the other', { ...ofTest, replace: true }],
  ])('keeps the name of a cluster that %s', (_, changed) => {
    expect(add(withProd, changed).kubeconfig).toMatchObject({
      clusters: [
        { name: 'shop', cluster: { ...test.admin.clusters[0]!.cluster, server: expect.any(String) } },
      ],
      users: [{ name: 'shop', user: test.admin.users[0]!.user }],
    })
  })

  it("keeps a person's access to another cluster with the same name", () => {
    const first = add({}, { person: alice(prod) }).kubeconfig
    const { kubeconfig, context } = add(first, { ...ofTest, person: alice(test) })
    expectKept(kubeconfig, first)
    expect(context).toBe(`alice@${suffixed(test)}`)
    expect(add(kubeconfig, { person: alice(prod) }).kubeconfig.users).toHaveLength(2)
  })
})

it('removeCluster removes only the entries with the CA, or those of the inventory if the CA is unknown', () => {
  const both = add(withProd, { ...ofTest, use: true }).kubeconfig
  const onlyProd = { ...withProd, 'current-context': '' }
  expect(removeCluster(both, { name: 'shop', identity: test.identity, inventory: 'prod' })).toEqual(onlyProd)
  expect(removeCluster(both, { name: 'shop', identity: null, inventory: 'test' })).toEqual(onlyProd)
  expect(removeCluster(withProd, { name: 'shop', identity: null, inventory: 'test' })).toBeNull()
})

describe('the file', () => {
  it.each([
    ['foo: bar', 'other keys'],
    ['some notes', 'not a YAML mapping'],
    ['- a', 'not a YAML mapping'],
    ['apiVersion: v1\nkind: Secret', 'kind'],
    ['a: [secret', 'valid YAML'],
    ['kind: Config\n---\nkind: Config', 'valid YAML'],
    ['users: [alice]', 'its users'],
  ])('%j is not a kubeconfig', (text, reason) => {
    expect(kubeconfigProblem(text)).toContain(reason)
  })

  const written = `# Mine
apiVersion: v1
clusters:
# The tunnel
- name: office # first
  cluster:
    server: 'https://127.0.0.1:16443'
current-context: office # usual
users:
- name: office
  user:
    exec:
      args:
      - 012345678901
      - "true"
      env: null
      empty:
`
  it.each([
    '',
    '# only a comment',
    'kind: Config\nclusters: []\nusers: null\ncontexts:\n',
    '{"kind":"Config"}',
    written,
  ])('keeps the comments of %j', (text) => {
    expect(kubeconfigProblem(text)).toBeNull()
    const updated = kubeconfigText(text, add(parse(text) ?? {}, { use: true }).kubeconfig)
    expect(parse(updated).contexts).toEqual(withProd.contexts)
    expect(updated.match(/#.*/g)).toEqual(text.match(/#.*/g))
    expect(updated).toMatch(/^current-context: shop/m)
  })

  it('keeps the other lines as they are written', () => {
    const lines = kubeconfigText(written, add(fromYaml(written) as Kubeconfig).kubeconfig).split('\n')
    expect(lines).toEqual(expect.arrayContaining(written.split('\n')))
  })

  it('is not changed if that would also change an alias', () => {
    const text = 'users:\n- { name: a, user: &u { token: x } }\n- { name: b, user: *u }\n'
    const users = [
      { name: 'a', user: { token: 'y' } },
      { name: 'b', user: { token: 'x' } },
    ]
    expect(() => kubeconfigText(text, { users })).toThrow('anchors')
  })
})
