import http from 'node:http'
import { log, reason } from './log.js'

const loopback = '127.0.0.1'

/** The health and metrics ports of the node and control plane components. Most are bound to loopback. */
export const nodePorts = { kubelet: [10248], containerd: [10010], kubeProxy: [10249, 10256] }
export const controlPorts = {
  etcd: [2381],
  scheduler: [10259],
  controllerManager: [10257],
  cloudController: [10258],
}

/** Serves `ok` on each port. If a port is in use, logs an error and continues. */
export function openLocalPorts(ports: readonly number[]): () => void {
  const servers = ports.map((port) => {
    const server = http.createServer((_incoming, outgoing) => outgoing.end('ok'))
    server.on('error', (error) => log('error', `failed to listen on ${loopback}:${port}: ${reason(error)}`))
    server.listen(port, port === 10256 ? undefined : loopback)
    return server
  })
  return () => {
    for (const server of servers) {
      server.close()
      server.closeAllConnections()
    }
  }
}
