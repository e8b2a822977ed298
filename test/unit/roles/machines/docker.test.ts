import { describe, expect, it } from 'vitest'
import { runArguments } from '../../../../roles/lib/k3s/docker/containers.js'
import { parseContainer } from '../../../../roles/lib/k3s/docker/docker.js'
import { type Found, planCluster } from '../../../../roles/lib/k3s/docker/plan.js'
import { requestArgument } from '../../../../roles/lib/k3s/docker/request.js'

const version = 'v1.34.2+k3s1'
const empty: Found = { containers: [], network: null, nodes: null }
const plan = (request: object, found = empty) =>
  planCluster(requestArgument.parse({ name: 'a', ...request }), found)
const { settings } = plan({ version })
const network = { cluster: 'a', subnet: '172.18.0.0/16', settings }
const withContainers = (...lines: string[]): Found => ({
  containers: lines.map(parseContainer),
  network,
  nodes: null,
})
const running = withContainers(
  'a-server-1|running|a|0.0.0.0:6443->6443/tcp',
  'a-agent-2|exited|a|',
  'a-agent-10|running|a|',
)
const names = (list: readonly { name: string }[]) => list.map(({ name }) => name)

describe('planCluster', () => {
  it.each([
    [{ version }, 'rancher/k3s:v1.34.2-k3s1'],
    [{ version, image: 'mirror:5000/k3s' }, 'mirror:5000/k3s:v1.34.2-k3s1'],
    [{ image: 'own:1' }, 'own:1'],
  ])('selects the image for %j', (request, image) => {
    expect(plan(request).settings.image).toBe(image)
  })

  it('keeps existing settings that the request omits', () => {
    const { settings: kept, wanted, surplus } = plan({}, running)
    expect([kept, wanted.length, surplus]).toEqual([settings, 11, []])
  })

  it('starts, creates and removes agents, and deletes only its own stale nodes', () => {
    const nodes = new Map(['a-server-1', 'a-agent-1', 'a-agent-10', 'machine'].map((name) => [name, 'Ready']))
    const { start, create, surplus, stale } = plan({ agents: 2 }, { ...running, nodes })
    expect([names(start), names(create), surplus, stale]).toEqual([
      ['a-agent-2'],
      ['a-agent-1'],
      ['a-agent-10'],
      ['a-agent-1'],
    ])
  })

  it('accepts changed settings if no container has run yet', () => {
    expect(plan({ port: 7443 }, withContainers('a-server-1|created|a|'))).toMatchObject({
      fresh: true,
      discard: ['a-server-1'],
      settings: { ...settings, port: 7443 },
    })
  })

  it.each<[object, Found, RegExp]>([
    [{}, empty, /needs a version/],
    [{ version, servers: 2 }, empty, /must be 1, 3, 5 or 7/],
    [{ version, name: 'A b' }, empty, /lower-case/],
    [{ version, publish: ['80'] }, empty, /like 8080:80/],
    [{ version, run_args: "-e 'a" }, empty, /quote/],
    [{ version, image: 'own:1' }, empty, /does not have the tag of k3s_version/],
    [{ image: 'own' }, empty, /has no tag/],
    [{ version, server_args: '--token=secret' }, empty, /cannot have --token, /],
    [{ version, run_args: '--network host' }, empty, /cannot have --network/],
    [{ version }, { ...empty, network: { ...network, cluster: '' } }, /a network a that tsplay has not made/],
    [
      { version },
      withContainers('a-server-1|exited||'),
      /a container a-server-1 that is not of this cluster/,
    ],
    [{ version }, withContainers('web|running||[::]:6440-6445->80-85/tcp'), /web uses port 6443/],
    [
      { version: 'v1.35.0+k3s1', run_args: '-e A=secret' },
      running,
      /has image "rancher\S+", other run_args, and only/,
    ],
    [{}, withContainers('a-agent-1|running|a|'), /a-server-1 is gone/],
  ])('rejects %j', (request, found, message) => {
    expect(() => plan(request, found)).toThrow(message)
  })
})

it('assigns each node a unique address, and publishes the API of a local cluster on loopback only', () => {
  const { settings, wanted } = plan({ version, servers: 7, agents: 200 })
  const all = wanted.map((node) => runArguments('a', '192.168.0.0/24', settings, node))
  const option = (name: string) => all.flat().filter((word) => word.startsWith(`--${name}`))
  expect(new Set(option('ip=')).size).toBe(207)
  expect([option('publish'), option('cluster-init').length]).toEqual([['--publish=127.0.0.1:6443:6443'], 1])
})
