import { loadConfig } from '../config/config.js'
import { agentFlags } from '../config/flags.js'
import type { Client } from '../core/client.js'
import { stopOptimizing } from '../core/compiler.js'
import { applyFault } from '../core/faults.js'
import { Fatal, log, reason, sleep } from '../core/log.js'
import { notifyReady, onStop } from '../core/notify.js'
import { announceStartup, directories } from '../core/start.js'
import { configuredToken, connect, hostPort, serverUrl, withNodeIdentity } from '../node/access.js'
import { nodeIp, nodeName } from '../node/identity.js'
import { startKubelet } from '../node/kubelet.js'
import { startLoadBalancer } from '../node/loadbalancer.js'

/** Retries until a server responds with a CA that matches the token. A hash mismatch is logged and retried, as in k3s. */
async function connectUntilDone(
  base: string,
  url: string,
  token: string,
  agentDir: string,
  rotate: () => void,
): Promise<Client> {
  for (;;) {
    try {
      return withNodeIdentity(base, await connect(base, token, 'node'), agentDir, token)
    } catch (error) {
      log('error', `Failed to validate connection to cluster at ${url}: ${reason(error)}`)
      rotate()
      await sleep(2000)
    }
  }
}

/** Implements `k3s agent`, which runs until it receives a signal. */
export async function agent(argv: readonly string[]): Promise<void> {
  const command = { name: 'agent', usage: 'Run node agent', flags: agentFlags }
  const config = await loadConfig(command, argv, 'all')
  const dirs = directories(config)
  await announceStartup('agent', dirs)
  const server = config.str('server')
  const token = configuredToken(config)
  if (token === undefined) throw new Fatal('--token is required')
  if (server === undefined) throw new Fatal('--server is required')
  let url: URL
  try {
    url = serverUrl(server)
  } catch (error) {
    throw new Fatal(reason(error))
  }
  const name = nodeName(config)
  await applyFault('join', name)
  const balancer = await startLoadBalancer(hostPort(url), dirs.agent, config.int('lb-server-port', 6444))
  const base = `https://127.0.0.1:${balancer.port}`
  const supervisor = await connectUntilDone(base, server, token, dirs.agent, balancer.rotate)
  const stopKubelet = await startKubelet({
    config,
    argv: ['agent', ...argv],
    name,
    ip: nodeIp(config),
    agentDir: dirs.agent,
    base,
    supervisor,
    learn: balancer.learn,
    onServerUnreachable: balancer.rotate,
  })
  onStop(() => {
    stopKubelet()
    balancer.stop()
  })
  log('info', 'k3s agent is up and running')
  notifyReady()
  stopOptimizing()
}
