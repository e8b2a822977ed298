import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import type { Dirs, ServerContext } from '../api/context.js'
import { announceApi } from '../api/etcdOnly.js'
import { serveApi } from '../api/listener.js'
import type { Config } from '../config/config.js'
import { loadConfig } from '../config/config.js'
import { criticalValues } from '../config/critical.js'
import { serverFlags } from '../config/flags.js'
import { releaseLease } from '../controllers/lease.js'
import { startControllers } from '../controllers/start.js'
import { createClient } from '../core/client.js'
import { stopOptimizing } from '../core/compiler.js'
import { applyFault } from '../core/faults.js'
import { controlPorts, openLocalPorts } from '../core/localPorts.js'
import { Fatal, log, reason } from '../core/log.js'
import { notifyReady, onStop } from '../core/notify.js'
import { announceStartup, directories } from '../core/start.js'
import { logApiStart } from '../core/startLog.js'
import { authorization } from '../core/tokens.js'
import { serveKubectl } from '../kubectl/resident.js'
import { configuredToken } from '../node/access.js'
import { nodeIp, nodeName } from '../node/identity.js'
import { startKubelet } from '../node/kubelet.js'
import { saveShared } from '../operations/bootstrap.js'
import { publishEncryptionStage } from '../operations/encryptionStatus.js'
import { writeKubeconfig } from '../operations/kubeconfig.js'
import { stageManifests } from '../operations/manifests.js'
import { prepareServer } from '../operations/prepareServer.js'
import { serverSecret, writeTokenFiles } from '../operations/tokens.js'
import { ensureNamespaces, waitForSecrets, waitForStore } from '../operations/waitForApi.js'
import { mustReadPair } from '../pki/serverPki.js'

async function requireFreePort(port: number): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const probe = net.createServer()
    probe.once('error', () =>
      reject(
        new Fatal(
          `preparing server: failed to start supervisor listener: listen tcp :${port}: bind: address already in use`,
        ),
      ),
    )
    probe.listen(port, () => probe.close(() => resolve()))
  })
}

function refuseBadCombinations(config: Config): void {
  if (config.bool('disable-etcd') && config.str('server') === undefined && !config.has('datastore-endpoint'))
    throw new Fatal('invalid flag use; --server is required with --disable-etcd')
  if (!/^(http:\/\/[^,]+(,|$))*$/.test(config.str('datastore-endpoint') ?? ''))
    throw new Fatal('the stand-in takes etcd alone as datastore-endpoint, as http://host:2379')
  if (config.bool('cluster-reset') && config.str('server') !== undefined)
    throw new Fatal(
      'cannot perform cluster-reset while server URL is set - remove server from configuration before resetting',
    )
  const backend = config.str('flannel-backend') ?? 'vxlan'
  if (!['none', 'vxlan', 'host-gw', 'wireguard-native', 'ipsec', 'wireguard'].includes(backend))
    throw new Fatal(`Cannot configure unknown flannel backend '${backend}'`)
}

const command = { name: 'server', usage: 'Run management server', flags: serverFlags }

/** Runs a startup phase, and prefixes any error with k3s's name for that phase. @throws Fatal */
async function runPhase<T>(phase: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run()
  } catch (error) {
    throw error instanceof Fatal ? error : new Fatal(`${phase}: ${reason(error)}`)
  }
}

function newContext(config: Config, dirs: Dirs, port: number): ServerContext {
  const token = serverSecret(config, dirs)
  return {
    config,
    dirs,
    nodeName: nodeName(config),
    nodeIp: nodeIp(config),
    port,
    token,
    acceptedToken: token,
    agentToken: configuredToken(config, 'agent-token'),
    critical: criticalValues(config),
    store: undefined as never,
    heartbeatTimes: new Map(),
    ready: false,
  }
}

/** Implements `k3s server`, which runs until it receives a signal, or exits after a cluster reset. */
export async function server(argv: readonly string[]): Promise<void> {
  const config = await loadConfig(command, argv, 'known')
  const dirs = directories(config)
  refuseBadCombinations(config)
  await announceStartup('server', dirs)
  const port = config.int('https-listen-port', 6443)
  if (config.bool('cluster-reset')) return reset(config, dirs, port)
  const context = newContext(config, dirs, port)
  const openStore = await runPhase('preparing server: failed to bootstrap cluster data', () =>
    prepareServer(context),
  )
  await requireFreePort(port)
  context.store = await runPhase(
    'starting kubernetes: failed to start cluster: start managed database',
    openStore,
  )
  const stopApi = await serveApi(context, config.str('bind-address'))
  await waitForStore(context)
  await saveShared(context, false)
  writeTokenFiles(dirs, context.token, context.agentToken)
  await applyFault('api-ready', context.nodeName)
  await waitForSecrets(context)
  await ensureNamespaces(context)
  await announceApi(context)
  fs.rmSync(path.join(dirs.db, 'reset-flag'), { force: true })
  writeKubeconfig(context)
  stageManifests(context)
  logApiStart(port, context.nodeIp)
  context.ready = true
  log('info', 'Kube API server is now running')
  const stopControllers = startControllers(context)
  const stopKubectl = serveKubectl()
  const closePorts = openLocalPorts(portsOf(context))
  const stopKubelet = config.bool('disable-agent') ? () => undefined : await startServerNode(context, argv)
  if (!config.bool('disable-agent')) await publishEncryptionStage(context)
  onStop(async () => {
    stopControllers()
    stopKubectl()
    closePorts()
    stopKubelet()
    await releaseLease(context).catch(() => undefined)
    stopApi()
    context.store.stop()
  })
  log('info', 'k3s is up and running')
  notifyReady()
  stopOptimizing()
}

function portsOf({ config, store }: ServerContext): number[] {
  return [
    ...(store.kind === 'etcd' && !config.bool('disable-etcd') ? controlPorts.etcd : []),
    ...(config.bool('disable-scheduler') ? [] : controlPorts.scheduler),
    ...(config.bool('disable-controller-manager') ? [] : controlPorts.controllerManager),
    ...(config.bool('disable-cloud-controller') ? [] : controlPorts.cloudController),
  ]
}

async function reset(config: Config, dirs: Dirs, port: number): Promise<void> {
  await requireFreePort(port)
  const { clusterReset } = await import('../operations/clusterReset.js')
  await clusterReset(config, dirs)
}

function startServerNode(context: ServerContext, argv: readonly string[]): Promise<() => void> {
  const base = `https://127.0.0.1:${context.port}`
  const ca = mustReadPair(context.dirs.tls, 'server-ca').cert
  const token = { caHash: '', username: 'node', password: context.agentToken ?? context.token }
  return startKubelet({
    config: context.config,
    argv: ['server', ...argv],
    name: context.nodeName,
    ip: context.nodeIp,
    agentDir: context.dirs.agent,
    base,
    supervisor: createClient(base, { ca, authorization: authorization(token, 'node') }),
  })
}
