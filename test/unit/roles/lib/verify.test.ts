import { execFile } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { k3sPorts } from '../../../../roles/k3s_cluster/functions/ports.js'
import { kubeVerifyModule } from '../../../../roles/kube_verify/library/kube_verify.js'
import { needsTools } from '../../../support/tools.js'

const node = (name: string, address: string, ready = 'True') => ({
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/os': 'linux' } },
  status: {
    addresses: [{ type: 'InternalIP', address }],
    conditions: [{ type: 'Ready', status: ready }],
  },
})
const nodes = [node('s1', '192.0.2.1'), node('a1', '192.0.2.2')]
const pod = (app: string, nodeName: string, status: object) => ({
  kind: 'Pod',
  metadata: { name: `${app}-${nodeName}`, labels: { app } },
  spec: { nodeName },
  status,
})
const servers = [
  pod('server', 's1', { phase: 'Running', podIP: '10.42.0.5' }),
  pod('server', 'a1', { phase: 'Running', podIP: '10.42.1.5' }),
]
const service = {
  kind: 'Service',
  metadata: { name: 'server', namespace: 'verify' },
  spec: { clusterIP: '10.43.0.9', ports: [{ port: 8080, nodePort: 30123 }] },
}
const terminatedStatus = (message: string, exitCode: number) => ({
  phase: exitCode === 0 ? 'Succeeded' : 'Failed',
  containerStatuses: [{ state: { terminated: { message, exitCode } } }],
})

interface Created {
  readonly kind: string
  readonly spec: {
    readonly nodeName: string
    readonly containers: readonly [
      { readonly command: string[]; readonly env: { name: string; value: string }[] },
    ]
  }
}
/** Runs one stage of the module against the given cluster objects. */
function verify(
  stage: string,
  objects: readonly { kind?: string }[],
  more: object = {},
  answers: string[] = [],
) {
  const ofKind = (kind: string) => objects.filter((each) => each.kind === kind)
  // Each answer is written as CHECK NODE EXIT_CODE TEXT.
  const answered = answers
    .map((line) => line.split(' '))
    .map(([check, node, code, ...words]) => {
      const text = words.join(' ').trim()
      return { check, node, ok: code === '0' && text !== '', text }
    })
  const args = kubeVerifyModule.args.parse({
    stage,
    namespace: 'verify',
    image: 'busybox',
    checks: ['pods', 'services', 'names', 'node-ports'],
    ports: k3sPorts({ k3s_network: { api_server: true, etcd: true, agent: true } }),
    nodes,
    found: { pods: ofKind('Pod'), services: ofKind('Service'), answers: answered },
    ...more,
  })
  return (kubeVerifyModule.run(args, {} as never) as { fields: { objects: Created[]; problems: string[] } })
    .fields
}

it('starts a pod on every node that is Ready', () => {
  const { objects } = verify('servers', [], { nodes: [...nodes, node('a2', '192.0.2.3', 'Unknown')] })
  expect(objects.map(({ kind }) => kind)).toEqual(['Namespace', 'ServiceAccount', 'Service', 'Pod', 'Pod'])
  expect(objects.slice(3).map(({ spec }) => spec.nodeName)).toEqual(['s1', 'a1'])
})

it('probes every pod, the service by address and name, and every node port from each node', () => {
  const { objects } = verify('clients', [...servers, service])
  expect(objects.map(({ spec }) => spec.nodeName)).toEqual(['s1', 'a1'])
  expect(objects[0]!.spec.containers[0].env.find(({ name }) => name === 'PROBES')?.value.split(' ')).toEqual([
    's1,http://10.42.0.5:8080/',
    'a1,http://10.42.1.5:8080/',
    '-,http://10.43.0.9:8080/',
    '-,http://server.verify.svc.cluster.local:8080/',
    '-,http://192.0.2.1:30123/',
    '-,http://192.0.2.2:30123/',
  ])
})

describe('the result', () => {
  const result = (...clients: readonly object[]) =>
    verify('result', [...servers, service, ...clients]).problems

  it('has no problems if every request succeeded', () => {
    expect(
      result(
        pod('client', 's1', terminatedStatus('passed\n', 0)),
        pod('client', 'a1', terminatedStatus('passed\n', 0)),
      ),
    ).toEqual([])
  })

  it('reports the nodes of each failed connection, with a hint', () => {
    expect(
      result(
        pod('client', 's1', terminatedStatus('1\n3\n5\n', 1)),
        pod('client', 'a1', terminatedStatus('2\n', 1)),
      ),
    ).toEqual([
      'pods on s1 cannot reach pods on a1 (10.42.1.5:8080): check 8472/udp between these nodes',
      'pods on s1 cannot resolve server.verify.svc.cluster.local: check CoreDNS',
      'pods on s1 cannot reach the node port 192.0.2.2:30123 of a1',
      'pods on a1 cannot reach services (10.43.0.9:8080): check kube-proxy on a1',
    ])
  })

  it('reports why pods do not start, and which checks were skipped', () => {
    const waiting = { reason: 'ImagePullBackOff', message: 'Back-off pulling image "busybox"' }
    const pods = [pod('server', 's1', { phase: 'Pending', containerStatuses: [{ state: { waiting } }] })]
    expect(verify('result', [...pods, service], { checks: ['pods'] }).problems).toEqual([
      's1 does not start pods: Back-off pulling image "busybox"',
      'not checked: connections between pods',
    ])
  })
})

it('the client script reports the requests that fail', async () => {
  needsTools('busybox')
  const httpServer = createServer(({ url }, response) => response.end(url === '/' ? 's1' : ''))
  await new Promise<void>((done) => httpServer.listen(0, '127.0.0.1', done))
  const serverUrl = `http://127.0.0.1:${(httpServer.address() as AddressInfo).port}/`
  const { objects } = verify('clients', [...servers, service])
  const script = objects[0]!.spec.containers[0].command[2]!.replaceAll('>/dev/termination-log', '')
    .replaceAll('/tmp/failed', '"$FAILED"')
    .replace('for pause in 1 2 4 0', 'for pause in 0')
  const run = async (PROBES: string) => {
    const env = {
      PATH: process.env.PATH,
      PROBES,
      FAILED: `/tmp/tsplay-verify-${process.pid}-${PROBES.length}`,
    }
    const text = `${script.replace(/exit 1/, 'rm -f "$FAILED"; exit 1')}`
    return promisify(execFile)('busybox', ['sh', '-c', text], { env }).catch((error) => error)
  }
  try {
    expect(await run(`s1,${serverUrl} -,${serverUrl}`)).toMatchObject({ stdout: 'passed\n' })
    expect(await run(`s1,${serverUrl} a1,${serverUrl} -,${serverUrl}nothing`)).toMatchObject({
      code: 1,
      stdout: '1\n2\n',
    })
  } finally {
    httpServer.close()
  }
})

describe('the per-node checks', () => {
  const checks = ['logs', 'exec', 'volume', 'memory', 'cgroups']
  const working = (name: string) => ({
    answers: [`logs ${name} 0 ${name}`, `exec ${name} 0 ${name}`, `cgroups ${name} 0 systemd`],
    pods: [
      pod('client', name, terminatedStatus('passed', 0)),
      pod('volume', name, terminatedStatus('', 0)),
      pod('memory', name, terminatedStatus('', 137)),
    ],
  })
  /** Evaluates two healthy nodes. The given answers and pods override the healthy defaults. */
  const result = ({
    answers = [] as string[],
    pods = [] as object[],
    runtimes = { s1: 'systemd', a1: 'systemd' } as object,
  }) => {
    const [s1, a1] = [working('s1'), working('a1')]
    const objects = [service, ...servers, ...s1.pods, ...a1.pods, ...pods]
    return verify(
      'result',
      objects,
      {
        checks,
        runtimes,
      },
      [...s1.answers, ...a1.answers, ...answers],
    )
  }

  it('pass, with a warning for a node whose runtime was not queried', () => {
    expect(result({})).toMatchObject({
      problems: [],
      lines: [`each node passes these checks: ${checks.join(', ')}`],
    })
    expect(result({ runtimes: { s1: 'systemd' } })).toMatchObject({
      problems: [],
      lines: [
        'each node passes these checks: logs, exec, volume, memory',
        expect.stringMatching(/drivers of a1 were not compared/),
      ],
    })
  })

  it.each([
    [{ answers: ['logs a1 0 '] }, /^kubectl logs fails for pods on a1 \(the log is empty\)/],
    [{ answers: ['exec a1 1 error: no route'] }, /^kubectl exec fails for pods on a1 \(error: no route\)/],
    [
      { pods: [pod('volume', 'a1', terminatedStatus('cp: read-only', 1))] },
      /^pods on a1 cannot use volumes \(cp: read-only\)/,
    ],
    [{ pods: [pod('memory', 'a1', terminatedStatus('', 0))] }, /^a1 does not enforce memory limits/],
    [
      { pods: [pod('memory', 'a1', terminatedStatus('dd: not found', 127))] },
      /^the test of memory limits did not run on a1 \(dd: not found\)/,
    ],
    [
      { answers: ['cgroups a1 0 cgroupfs'] },
      /^the kubelet on a1 uses the cgroup driver cgroupfs, but the runtime uses systemd/,
    ],
    [
      { answers: ['cgroups a1 1 timeout'] },
      /^the kubelet on a1 does not report its cgroup driver \(timeout\)/,
    ],
    [{ runtimes: { s1: 'systemd', a1: '' } }, /^the container runtime on a1 does not report/],
  ])('report %j', (broken, message) => {
    expect(result(broken).problems).toEqual([expect.stringMatching(message)])
  })
})
