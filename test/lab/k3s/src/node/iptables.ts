import { spawn } from 'node:child_process'
import { log, reason } from '../core/log.js'

/** The cluster settings that determine the iptables rules of a node. */
export interface RuleOptions {
  clusterCidr: string
  flannel: boolean
  kubeProxy: boolean
  networkPolicy: boolean
}

const comment = (text: string): string => `-m comment --comment "${text}"`
const newConnection = '-m conntrack --ctstate NEW'

/** The chains and rules of kube-proxy and the kubelet in a cluster without Services. */
const kubeProxy = {
  filter: `
:KUBE-EXTERNAL-SERVICES - [0:0]
:KUBE-FIREWALL - [0:0]
:KUBE-FORWARD - [0:0]
:KUBE-KUBELET-CANARY - [0:0]
:KUBE-NODEPORTS - [0:0]
:KUBE-PROXY-CANARY - [0:0]
:KUBE-PROXY-FIREWALL - [0:0]
:KUBE-SERVICES - [0:0]
-A INPUT ${newConnection} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL
-A INPUT ${comment('kubernetes health check service ports')} -j KUBE-NODEPORTS
-A INPUT ${newConnection} ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES
-A INPUT -j KUBE-FIREWALL
-A FORWARD ${newConnection} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL
-A FORWARD ${comment('kubernetes forwarding rules')} -j KUBE-FORWARD
-A FORWARD ${newConnection} ${comment('kubernetes service portals')} -j KUBE-SERVICES
-A FORWARD ${newConnection} ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES
-A OUTPUT ${newConnection} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL
-A OUTPUT ${newConnection} ${comment('kubernetes service portals')} -j KUBE-SERVICES
-A OUTPUT -j KUBE-FIREWALL
-A KUBE-FORWARD -m conntrack --ctstate INVALID -j DROP
`,
  nat: `
:KUBE-KUBELET-CANARY - [0:0]
:KUBE-MARK-MASQ - [0:0]
:KUBE-NODEPORTS - [0:0]
:KUBE-POSTROUTING - [0:0]
:KUBE-PROXY-CANARY - [0:0]
:KUBE-SERVICES - [0:0]
-A PREROUTING ${comment('kubernetes service portals')} -j KUBE-SERVICES
-A OUTPUT ${comment('kubernetes service portals')} -j KUBE-SERVICES
-A POSTROUTING ${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING
`,
}

/** kube-router's network policy rules. The last three use no kube-router chain, so only their comment identifies them. */
const acceptRule = `${comment('KUBE-ROUTER rule to explicitly ACCEPT traffic that comply to network policies')} -m mark --mark 0x20000/0x20000 -j ACCEPT`
const networkPolicy = `
:KUBE-NWPLCY-DEFAULT - [0:0]
:KUBE-ROUTER-FORWARD - [0:0]
:KUBE-ROUTER-INPUT - [0:0]
:KUBE-ROUTER-OUTPUT - [0:0]
-I INPUT ${comment('kube-router netpol - 4IA2OSFRMVNDXBVV')} -j KUBE-ROUTER-INPUT
-I FORWARD ${comment('kube-router netpol - TEMCG2JMVZWTSLM3')} -j KUBE-ROUTER-FORWARD
-I OUTPUT ${comment('kube-router netpol - VEAAIY32XVBHCSCY')} -j KUBE-ROUTER-OUTPUT
-A INPUT ${acceptRule}
-A FORWARD ${acceptRule}
-A OUTPUT ${acceptRule}
`

const flannel = (cidr: string): { filter: string; nat: string } => ({
  filter: `
:FLANNEL-FWD - [0:0]
-A FORWARD ${comment('flanneld forward')} -j FLANNEL-FWD
-A FLANNEL-FWD -s ${cidr} ${comment('flanneld forward')} -j ACCEPT
-A FLANNEL-FWD -d ${cidr} ${comment('flanneld forward')} -j ACCEPT
`,
  nat: `
:FLANNEL-POSTRTG - [0:0]
-A POSTROUTING ${comment('flanneld masq')} -j FLANNEL-POSTRTG
-A FLANNEL-POSTRTG -s ${cidr} -d ${cidr} ${comment('flanneld masq')} -j RETURN
`,
})

/** Returns the rules that k3s creates on a node, in `iptables-restore` format. */
export function ruleText(options: RuleOptions): string {
  const pods = options.flannel ? flannel(options.clusterCidr.split(',')[0] ?? '') : { filter: '', nat: '' }
  const proxy = options.kubeProxy ? kubeProxy : { filter: '', nat: '' }
  const filter = proxy.filter + (options.networkPolicy ? networkPolicy : '') + pods.filter
  const table = (name: string, rules: string): string =>
    `*${name}\n${rules.trim()}\nCOMMIT\n`.replace(/\n{2,}/g, '\n')
  return table('filter', filter) + table('nat', proxy.nat + pods.nat)
}

function run(program: string, argv: string[], input = ''): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, argv, { stdio: ['pipe', 'pipe', 'pipe'] })
    let [out, error] = ['', '']
    child.stdout.on('data', (data: Buffer) => (out += data.toString()))
    child.stderr.on('data', (data: Buffer) => (error += data.toString()))
    child.once('error', reject)
    child.once('close', (code) => (code === 0 ? resolve(out) : reject(new Error(error.trim()))))
    // Ignore EPIPE: a failing program may exit before it has read all input.
    child.stdin.on('error', () => undefined)
    child.stdin.end(input)
  })
}

/** Creates the rules if they are missing. Like the network interfaces, they remain after k3s stops. */
export async function makeRules(options: RuleOptions): Promise<void> {
  try {
    if (/^:(KUBE|FLANNEL)-/m.test(await run('iptables-save', []))) return
    await run('iptables-restore', ['--noflush', '-w', '5'], ruleText(options))
  } catch (error) {
    log('error', `Failed to set up iptables rules: ${reason(error)}`)
  }
}
