import https from 'node:https'
import type { RegistrationReply } from '../api/register.js'
import type { Config } from '../config/config.js'
import { createClient } from '../core/client.js'
import { applyFault, knobs } from '../core/faults.js'
import { nodePorts, openLocalPorts } from '../core/localPorts.js'
import { shutDown } from '../core/log.js'
import { logNodeStart } from '../core/startLog.js'
import { cgroupV1Error, checkCgroups, kubeletDriver } from './cgroup.js'
import { writeContainerdConfig, writeRuntimeFiles } from './containerd.js'
import { sendHeartbeat } from './heartbeat.js'
import { startNetwork } from './network.js'
import type { KubeletOptions } from './options.js'
import { ensureNode, registerUntilDone, writeCertificates } from './registration.js'

/** Serves the kubelet port 10250, which requires a client certificate from the cluster CA. */
function serveKubelet(registration: RegistrationReply): Promise<() => void> {
  const { cert, key } = registration.serving
  const server = https.createServer(
    { cert, key, ca: registration.clientCa, requestCert: true, rejectUnauthorized: false },
    (incoming, outgoing) => {
      const isAuthorized = (incoming.socket as import('node:tls').TLSSocket).authorized
      outgoing.writeHead(isAuthorized ? 200 : 401)
      outgoing.end(isAuthorized ? 'ok' : 'Unauthorized')
    },
  )
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(10250, () =>
      resolve(() => {
        server.close()
        server.closeAllConnections()
      }),
    )
  })
}

function portsOf(config: Config, { network }: RegistrationReply): number[] {
  const usesEmbeddedRuntime = !config.bool('docker') && !config.has('container-runtime-endpoint')
  return [
    ...nodePorts.kubelet,
    ...(usesEmbeddedRuntime ? nodePorts.containerd : []),
    ...(network.kubeProxy ? nodePorts.kubeProxy : []),
  ]
}

/** Starts the node and resolves once it is registered. Heartbeats continue until the returned function is called. */
export async function startKubelet(options: KubeletOptions): Promise<() => void> {
  checkCgroups()
  const containerdConfig = writeContainerdConfig(options.config, options.agentDir)
  kubeletDriver(options.config)
  const registration = await registerUntilDone(options)
  writeCertificates(options, registration)
  await applyFault('containerd', options.name)
  writeRuntimeFiles(options.config, options.agentDir)
  const startupError = cgroupV1Error(options.config)
  if (startupError !== undefined) shutDown(`kubelet exited: ${startupError}`)
  logNodeStart(options.name, options.agentDir)
  const api = createClient(options.base, {
    ca: registration.serverCa,
    cert: registration.client.cert,
    key: registration.client.key,
  })
  await startNetwork(registration.network, options.agentDir)
  const stopServer = await serveKubelet(registration)
  const closePorts = openLocalPorts(portsOf(options.config, registration))
  await ensureNode(options, api, registration.network.backend)
  const started = Date.now()
  let running = true
  let next: NodeJS.Timeout | undefined
  const loop = async (): Promise<void> => {
    await sendHeartbeat(options, api, containerdConfig, started)
    if (running) next = setTimeout(() => void loop(), knobs().heartbeatMs)
  }
  void loop()
  return () => {
    running = false
    clearTimeout(next)
    stopServer()
    closePorts()
    api.stop()
  }
}
