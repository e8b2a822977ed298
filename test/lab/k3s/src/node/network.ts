import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { hostPath, writeIfChanged } from '../core/files.js'
import { log, reason } from '../core/log.js'
import { makeRules, type RuleOptions } from './iptables.js'

const run = promisify(execFile)
const vxlanPort = 8472

/** Creates the interfaces of a k3s node. The kernel keeps the UDP port of flannel.1 open even after k3s has stopped. */
async function makeLinks(backend: string): Promise<void> {
  const tunnel = backend === 'vxlan' ? `up type vxlan id 1 dstport ${vxlanPort}` : 'type bridge'
  for (const [name, kind] of Object.entries({ cni0: 'type bridge', 'flannel.1': tunnel }))
    await run('ip', ['link', 'add', name, ...kind.split(' ')], { timeout: 5000 }).catch((error: unknown) => {
      if (!reason(error).includes('exists')) log('warning', `ip link add ${name}: ${reason(error).trim()}`)
    })
}

/** The network components that are enabled in the cluster. */
export interface NetworkOptions extends Omit<RuleOptions, 'flannel'> {
  backend: string
}

/** Creates the files, iptables rules and interfaces that flannel, kube-proxy and kube-router would create. */
export async function startNetwork({ backend, ...rules }: NetworkOptions, agentDir: string): Promise<void> {
  const links = process.env.TSPLAY_STANDIN_NO_LINKS === undefined
  if (links) await makeRules({ ...rules, flannel: backend !== 'none' })
  if (backend === 'none') return
  writeIfChanged(
    hostPath('/run/flannel/subnet.env'),
    `FLANNEL_NETWORK=${rules.clusterCidr}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`,
    0o644,
  )
  writeIfChanged(
    path.join(agentDir, 'etc', 'cni', 'net.d', '10-flannel.conflist'),
    '{"name":"cbr0","cniVersion":"1.0.0","plugins":[{"type":"flannel"},{"type":"portmap"}]}\n',
    0o600,
  )
  if (links) await makeLinks(backend)
}
