import { expect, it } from 'vitest'
import { explainFailure, isCrashing, logPatterns } from '../../../../roles/lib/k3s/service/failures.js'

const line = (level: string, message: string) =>
  `time="2026-12-18T03:40:47Z" level=${level} msg=${JSON.stringify(message)}`

const waitForContainerd = (reason: string) =>
  line('info', `Waiting for containerd startup: rpc error: code = ${reason}`)
const missingCri = waitForContainerd('Unimplemented desc = unknown service runtime.v1.RuntimeService')

it.each([
  [
    'a normal startup message is not a failure',
    line('info', 'Managed etcd cluster not yet initialized'),
    null,
  ],
  [
    'the advice of kube-proxy is not a failure',
    'E0104 05:38:29.431833    6529 server.go:256] "Kube-proxy configuration may be incomplete or incorrect" err="nodePortAddresses is unset"',
    null,
  ],
  [
    'a starting containerd is not a failure',
    waitForContainerd('Unavailable desc = connection refused'),
    null,
  ],
  ['containerd without its CRI plugin', missingCri, /CRI plugin/],
  [
    'an unavailable etcd cluster',
    line('error', 'etcd cluster is unavailable'),
    /another server is joining or down/,
  ],
  [
    'files left over from before a restore',
    line(
      'fatal',
      '/var/lib/rancher/k3s/server/cred/passwd newer than datastore and could cause a cluster outage.',
    ),
    /delete the files that the message names/,
  ],
  [
    'a new machine that reuses a node name',
    line(
      'info',
      'Waiting to retrieve agent configuration; server is not ready: Node password rejected, duplicate hostname',
    ),
    /remove-node\.yaml/,
  ],
  [
    'an etcd error in JSON format',
    '{"level":"fatal","msg":"listen tcp 10.0.0.1:2380: bind: address already in use"}',
    /port/,
  ],
  [
    'a Kubernetes error in klog format',
    'E1218 03:40:47.123456    1234 run.go:74] "command failed" err="no space left on device"',
    /disk is full/,
  ],
])('diagnoses a log line: %s', (_, log, cause) => {
  const explained = explainFailure([log])
  if (cause === null) expect(explained).toEqual({ cause: null, errors: [] })
  else expect(explained.cause).toMatch(cause)
})

it('uses the fatal line as the cause, and deduplicates the last errors', () => {
  const refused = line('error', 'dial tcp 10.0.0.1:6443: connect: connection refused')
  const fatal = line('fatal', 'starting kubernetes: critical configuration value mismatch between servers')
  const { cause, errors } = explainFailure([refused, refused, fatal, refused])
  expect(cause).toMatch(/the same server_config_yaml/)
  expect(errors).toHaveLength(2)
  expect(errors[0]).toBe('level=error msg="dial tcp 10.0.0.1:6443: connect: connection refused"')
})

it('does not classify transient errors as final', () => {
  for (const transient of ['connect: connection refused', 'too many learner members in cluster'])
    expect(transient).not.toMatch(new RegExp(logPatterns.final))
  expect('etcdserver: too many learner members in cluster').toMatch(new RegExp(logPatterns.passing))
})

it('treats a missing CRI plugin as permanent, and a starting containerd as transient', () => {
  const final = new RegExp(logPatterns.final)
  expect(missingCri).toMatch(final)
  expect(waitForContainerd('Unknown desc = server is not initialized yet')).not.toMatch(final)
})

it('distinguishes permanent k3s exits from those caused by load or by another server', () => {
  const permanentPattern = new RegExp(logPatterns.lasting)
  for (const message of [
    'starting kubernetes: critical configuration value mismatch between servers',
    'duplicate node name found, please use a unique name for this node',
    "Cannot configure unknown flannel backend 'vxlam'",
    'this server is not a member of the etcd cluster. Found [a=https://a:2380], expect: b=https://b:2380',
  ])
    expect(line('fatal', message)).toMatch(permanentPattern)
  for (const message of [
    'leaderelection lost for k3s',
    'starting kubernetes: preparing server: failed to get CA certs: connect: connection refused',
    'Shutdown request received: "failed to save bootstrap data: etcdserver: leader changed"',
  ])
    expect(line('fatal', message)).not.toMatch(permanentPattern)
})

it('treats a rejected agent as a permanent failure, and startup errors as transient', () => {
  const final = new RegExp(`${logPatterns.final}|${logPatterns.refusal}`)
  const messagePrefix = 'Failed to validate connection to cluster at https://a:6443: '
  expect(
    line('error', `${messagePrefix}token CA hash does not match the Cluster CA certificate hash`),
  ).toMatch(final)
  expect(
    line(
      'info',
      'Waiting to retrieve agent configuration; server is not ready: /v1-k3s/config: 401 Unauthorized',
    ),
  ).toMatch(final)
  expect(line('error', `${messagePrefix}connect: connection refused`)).not.toMatch(final)
  expect('E1218 03:40:47.1 1 reflector.go:1] Failed to watch *v1.Node: Unauthorized').not.toMatch(final)
})

it('knows the message of newer releases for the token of another cluster', () => {
  const failed = (reason: string) =>
    line(
      'error',
      `Failed to validate connection to cluster at https://a:6443: CA cert validation failed: Get "https://127.0.0.1:6444/cacerts": ${reason}`,
    )
  const foreign = failed('tls: failed to verify certificate: x509: certificate signed by unknown authority')
  expect(foreign).toMatch(new RegExp(logPatterns.final))
  expect(explainFailure([foreign]).cause).toMatch(/belongs to another cluster/)
  expect(failed('connection reset by peer')).not.toMatch(new RegExp(logPatterns.final))
})

it('explains the rejected certificate of a kubelet without a Node', () => {
  const message =
    'Waiting to retrieve agent configuration; server is not ready: Post "https://127.0.0.1:6444/v1-k3s/serving-kubelet.crt": http: ContentLength=187 with Body length 0'
  expect(explainFailure([line('info', message)]).cause).toMatch(/no node for the certificate/)
})

it('reports the cause of a server shutdown, not the errors that follow from it', () => {
  const etcd =
    '{"level":"error","ts":"2026-12-18T06:00:58Z","msg":"setting up failed.","error":"server is stopping","stacktrace":"a\\nb"}'
  const log = [
    line('error', 'Shutdown request received: "containerd exited: exit status 2"'),
    etcd,
    line('error', 'etcd exited: server is stopping'),
  ]
  const { cause, errors } = explainFailure(log)
  expect(cause).toMatch(/containerd\.log/)
  expect(errors).toEqual([
    'level=error msg="Shutdown request received: \\"containerd exited: exit status 2\\""',
  ])
  expect(explainFailure([etcd]).errors).toEqual(['etcd error: setting up failed.: server is stopping'])
})

it('shows the decisive error of a crash loop, although the next start has logged others', () => {
  const fatal = 'level=error msg="Shutdown request received: kubelet exited: unknown flag: --no-such-flag"'
  const later = [1, 2, 3, 4, 5, 6].map((number) => `level=error msg="response ${number}: starting"`)
  expect(explainFailure([fatal, ...later]).errors).toEqual([...later.slice(2), fatal])
})

it.each([
  ['scheduler exited: open /a: no such file', 'scheduler exited: open /a: no such file', true],
  ['scheduler exited: open /a: no such file', 'flannel exited: no interface', false],
  ['context canceled', 'context canceled', false],
  ['containerd exited: exit status 1', 'containerd exited: exit status 1', false],
])('exits with %j and %j are a crash loop: %s', (first, second, expected) => {
  const lines = [first, second].map(
    (reason, at) => `time="12:00:0${at}" level=error msg="Shutdown request received: ${reason}"`,
  )
  expect(isCrashing(lines)).toBe(expected)
})

it('exits with a transient error are no crash loop', () => {
  const exit = (reason: string) => `level=error msg="Shutdown request received: ${reason}"`
  const [permanent, transient] = [exit('kubelet exited: unknown flag: --a'), exit('connection refused')]
  expect(isCrashing([permanent, permanent])).toBe(true)
  expect(isCrashing([permanent, transient, transient, 'level=error msg="Unauthorized"'])).toBe(false)
})

it.each([
  [
    'failed to normalize server token; must be in format K10<CA-HASH>',
    expect.stringContaining('server/token'),
  ],
  ['a new kind of failure', null],
])('shows the fatal line %s last, and blames no firewall', (message, cause) => {
  const fatal = `level=fatal msg="${message}"`
  const later = [1, 2, 3, 4, 5, 6].map(
    (attempt) => `level=error msg="attempt ${attempt}: connection refused"`,
  )
  expect(explainFailure([fatal, ...later])).toEqual({ cause, errors: [...later.slice(2), fatal] })
})

it('blames controllers that cannot start, and not the errors that their crash causes', () => {
  const crash = (pid: number) =>
    `E0109 16:29:5${pid}.057319 ${pid} controllermanager.go:250] "Error starting controllers" err="open /missing: no such file or directory"`
  const effects = [line('error', 'connection refused'), line('error', 'too many learner members in cluster')]
  const { cause, errors } = explainFailure([crash(1), ...effects])
  expect([cause, errors.at(-1)]).toEqual([expect.stringMatching(/^a controller cannot start/), crash(1)])
  expect([isCrashing([crash(1)]), isCrashing([crash(1), crash(2)])]).toEqual([false, true])
})
