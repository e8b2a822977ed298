import { afterAll, beforeAll, expect, it } from 'vitest'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { NODE_ON_HOST } from '../paths.js'
import { k3sHosts } from './hosts.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const host = 'server-1'
const asRoot = (command: string) => lab.exec(host, command, 'root')
const withoutLauncher = (words: string) => asRoot(`${NODE_ON_HOST} /usr/local/bin/k3s kubectl ${words}`)

beforeAll(async () => {
  await k3s.install(host, 'server', '')
  const data = { text: 'grüße \\ %s\n\n'.repeat(20_000) }
  k3s.write(
    host,
    '/root/map',
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data }),
  )
  k3s.write(
    host,
    '/root/block',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: b }\ndata:\n  text: |+\n    a\n\n',
  )
  expect(await asRoot('systemctl start k3s && k3s kubectl apply -f - </root/map')).toMatchObject({ code: 0 })
})
afterAll(() => lab.fresh(host))

it.each([
  ['get cm a -o "jsonpath={.data.text}"', 0],
  ['-n default get cm a missing -o name', 1],
  ['get pods --selector ""', 0],
  ['get --raw /readyz', 0],
  ['api-resources --no-headers', 0],
  ['get -f - -o json </root/map', 0],
  ['apply -f - </root/map', 0],
  ['apply -f - -n other --dry-run=server -o json </root/block', 0],
  ['label cm missing a=b', 1],
])('kubectl %s has the same result in the server as in its own process', async (words, code) => {
  // A start of Node.js would fail.
  const result = await asRoot(`NODE_OPTIONS=--invalid k3s kubectl ${words}`)
  expect(result.code, result.stderr).toBe(code)
  expect(result).toEqual(await withoutLauncher(words))
})

it('kubectl changes an object from the server', async () => {
  await asRoot('export NODE_OPTIONS=--invalid; k3s kubectl label cm a x=1; k3s kubectl annotate cm a y=2')
  const { metadata } = JSON.parse((await withoutLauncher('get cm a -o json')).stdout)
  expect(metadata).toMatchObject({ labels: { x: '1' }, annotations: { y: '2' } })
})

it('a command that the server declines keeps its input', async () => {
  await asRoot('cat /root/block | k3s kubectl create -f -')
  expect((await withoutLauncher('get cm b -o "jsonpath={.data.text}"')).stdout).toBe('a\n\n')
})

it("kubectl keeps to the caller's permissions and kubeconfig", async () => {
  expect((await lab.exec(host, 'k3s kubectl get nodes')).stderr).toContain('k3s.yaml: permission denied')
  expect((await asRoot('KUBECONFIG=/missing k3s kubectl get nodes')).stderr).toContain('stat /missing')
})

it('the server has the process name of its executable', async () => {
  expect((await asRoot('ss -Hltnp sport = :6443')).stdout).toContain('(("k3s",')
})

it('kubectl reports a killed server', async () => {
  await asRoot('systemctl kill --signal KILL k3s; systemctl stop k3s')
  const result = await asRoot('k3s kubectl get nodes')
  expect(result.stderr).toContain('was refused')
  expect(result).toEqual(await withoutLauncher('get nodes'))
})
