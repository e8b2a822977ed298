import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, expect, it } from 'vitest'
import { stepFunctions } from '../../../../roles/lib/kubeadm/step-functions.js'
import { hasKubernetes, kubernetesTools } from '../../../support/api-server.js'
import { temporaryFolder } from '../../../support/playbook.js'

/** Answers with the status that the path names. */
const server = createServer(({ url }, response) => response.writeHead(Number(url!.slice(1)) || 401).end())
await once(server.listen(0, '127.0.0.1'), 'listening')
afterAll(() => void server.close())
const { port } = server.address() as AddressInfo

const closed = createServer()
await once(closed.listen(0, '127.0.0.1'), 'listening')
const closedPort = (closed.address() as AddressInfo).port
closed.close()

const http = (path: string, more = {}) => ({
  httpGet: { host: '127.0.0.1', scheme: 'HTTP', port, path, ...more },
})

it.skipIf(!hasKubernetes).each([
  ['no probe', {}, /^0 $/],
  [
    'a named port',
    { livenessProbe: http('/200', { port: 'probe-port' }), startupProbe: http('/204') },
    /^0 $/,
  ],
  [
    'no anonymous access',
    { startupProbe: http('/401') },
    /^1 .*fails its startupProbe.*401\nProbes are anonymous/,
  ],
  [
    'a wrong path',
    { livenessProbe: http('/404'), readinessProbe: http('/200') },
    /^1 .*livenessProbe.*404\n$/,
  ],
  [
    'an error',
    { readinessProbe: http('/500') },
    /^1 waited 0 s until kube-apiserver passes its readinessProbe/,
  ],
  ['an open port', { livenessProbe: { tcpSocket: { port } } }, /^0 $/],
  ['a closed port', { livenessProbe: { tcpSocket: { port: closedPort } } }, /^1 waited/],
  [
    'a token',
    { livenessProbe: http('/401', { httpHeaders: [{ name: 'Authorization', value: 'x' }] }) },
    /^0 $/,
  ],
])('checks the probes of a static pod with %s', async (_, probes, expected) => {
  const name = 'kube-apiserver'
  const containers = [
    { name, ports: [{ containerPort: 1 }, { name: 'probe-port', containerPort: port }], ...probes },
  ]
  const dir = temporaryFolder({
    [`manifests/${name}.yaml`]: JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers },
    }),
  })
  const script = (stepFunctions + readFileSync('roles/kubeadm_node/files/probes.sh', 'utf8')).replaceAll(
    '/etc/kubernetes',
    dir,
  )
  const env = { limit: '0', HOME: dir, PATH: `${kubernetesTools}/server/bin:${process.env.PATH}` }
  const result = await new Promise((resolve) =>
    execFile('sh', ['-ec', script], { env }, (error, stdout, stderr) =>
      resolve(`${error?.code ?? 0} ${stdout}${stderr}`),
    ),
  )
  expect(result).toMatch(expected)
})
