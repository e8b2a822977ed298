import { pure } from 'tsplay'
import { commandText, type Problem, sha256, withCode } from 'tsplay/kit'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import type { Hosts, HostVars, Settings, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { argumentList } from 'tsplay/roles/lib/kubeadm/documents.js'
import { hasMember, labelOf, parseLook } from 'tsplay/roles/lib/kubeadm/etcd/look.js'
import { currentRelease, isOlderRelease } from 'tsplay/roles/lib/kubeadm/etcd/release.js'
import type { EtcdHost, EtcdRequest, Server, Step, Wanted } from 'tsplay/roles/lib/kubeadm/etcd/types.js'
import type { HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'
import { unitWord } from 'tsplay/roles/lib/ownership/unit-word.js'
import type { Change, Request } from 'tsplay/roles/lib/state/request.js'

const pki = '/etc/tsplay-etcd/pki'

/** Returns `kubeadm_etcd_version`. Without it, members keep their newest version, and a new cluster gets the current one. */
export const kubeadmEtcdRelease = pure(
  (given: unknown, hosts: Hosts, hostvars: HostVars<{ readonly kubeadm_etcd_look?: TaskResult }>): string => {
    if ((given ?? null) !== null) return String(given).replace(/^v?/, 'v')
    const looks = hosts.map((host) => parseLook(hostvars[host]!.kubeadm_etcd_look?.stdout ?? ''))
    const running = looks.flatMap((look) => (hasMember({ look }) && look.release) || [])
    return running.reduce((a, b) => (isOlderRelease(a, b) ? b : a), running[0] ?? currentRelease)
  },
)

/** Returns the member of a host. The first members of the cluster are not in the unit, so a new member restarts no other. */
export const kubeadmEtcdWanted = pure(
  (name: string, address: string, release: string, args: Settings): Wanted => {
    const [client, peer] = [serverUrl(address, 2379), serverUrl(address, 2380)]
    const tls = (prefix: string) => ({
      [`${prefix}cert-file`]: `${pki}/member.crt`,
      [`${prefix}key-file`]: `${pki}/member.key`,
      [`${prefix}trusted-ca-file`]: `${pki}/ca.crt`,
      [`${prefix}client-cert-auth`]: true,
    })
    const flags = argumentList({
      'snapshot-count': 10_000,
      ...Object.fromEntries(Object.entries(args).sort(([a], [b]) => (a < b ? -1 : 1))),
      ...{ name, 'data-dir': '/var/lib/etcd', ...tls(''), ...tls('peer-') },
      ...{ 'listen-client-urls': `https://127.0.0.1:2379,${client}`, 'advertise-client-urls': client },
      ...{ 'listen-peer-urls': peer, 'initial-advertise-peer-urls': peer },
    })
    const words = [
      `/opt/tsplay-etcd/${release}/etcd`,
      ...flags.map((flag) => unitWord(`--${flag.name}=${flag.value}`)),
    ]
    const unit = `[Unit]
Description=etcd of the Kubernetes cluster
Wants=network-online.target
After=network-online.target
RequiresMountsFor=/var/lib/etcd
StartLimitIntervalSec=0

[Service]
EnvironmentFile=/etc/tsplay-etcd/bootstrap.env
ExecStart=${words.join(' \\\n  ')}
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`
    return { release, peer, unit, digest: sha256(unit) }
  },
)

/** Returns the argument `source` of the modules that read cluster_ca_dir. */
export const kubeadmEtcdSource = pure((dir: string, base: string) => ({
  ...{ dir, base },
  layout: {
    ...{ dir: pki, names: ['etcd/ca'], chains: false, service_key: 'sa.key', service_public_key: null },
    advice: 'Only a new cluster can get other CAs',
  },
}))

/** Whether a host has the etcd CA of a server. Takes the results of look.sh on that host, and then on the servers. */
export const kubeadmEtcdSharesCa = pure((looks: readonly TaskResult[]): boolean => {
  const [own, ...ofServers] = looks.map(({ stdout }) => parseLook(stdout ?? '').ca)
  return typeof own === 'string' && ofServers.includes(own)
})

interface Variables {
  readonly facts: HostFacts & { readonly k3s?: { readonly role: Text } }
  readonly kubeadm_etcd_look?: TaskResult
  readonly kubeadm_etcd_member?: Wanted
}

function obstaclesOf({ init, kubeadm, k3s, network }: Variables['facts'], address: string): string[] {
  return [
    init !== 'systemd' && 'needs systemd for etcd',
    Boolean(kubeadm.role ?? k3s?.role) && 'is a node of a cluster: remove it from there first',
    !network.interfaces.some(({ ipv4, ipv6 }) => [...ipv4, ...ipv6].includes(address)) &&
      `does not have the address ${address}: set cluster_node_ip`,
  ].filter((obstacle) => obstacle !== false)
}

/** Collects the hosts and the servers of a request from the results of the survey. */
export const kubeadmEtcdSurvey = pure(
  (
    addresses: Readonly<Record<string, string>>,
    servers: Hosts,
    run: Hosts,
    hostvars: HostVars<Variables>,
  ): Pick<EtcdRequest, 'hosts' | 'servers'> => {
    const surveyed = (host: string) => {
      const { rc, stdout } = (run.includes(host) && hostvars[host]!.kubeadm_etcd_look) || {}
      return { host, inRun: run.includes(host), look: rc === 0 ? parseLook(stdout!) : null }
    }
    return {
      hosts: Object.entries(addresses).map(([host, address]): EtcdHost => {
        const found = surveyed(host)
        const obstacles = found.look ? obstaclesOf(hostvars[host]!.facts, address) : []
        return { ...found, address, obstacles, wanted: hostvars[host]!.kubeadm_etcd_member! }
      }),
      servers: servers.map((host): Server => {
        const { state = {}, found } = ('facts' in hostvars[host]! && hostvars[host].facts.kubeadm) || {}
        const recorded = JSON.parse(state.fixed ?? '{}').etcd ?? null
        const etcd = found ? (found.external_etcd ? 'external' : 'stacked') : recorded
        return { ...surveyed(host), etcd, begun: state.begun ?? null }
      }),
    }
  },
)

/** Returns the names that the plan has in a step. */
export const kubeadmEtcdSubjects = pure(
  ({ action, hosts, member }: Omit<Step, 'action'> & { action: string }) =>
    member && action !== 'restart' ? [labelOf(member)] : hosts,
)

/** Returns the steps of cluster.yaml as a request to kube_plan. */
export const kubeadmEtcdRequest = pure(
  (steps: readonly Step[], addresses: Readonly<Record<string, string>>): Request => {
    const changesOf = ({ action, hosts, member }: Step): Change[] => {
      if (action === 'restart') return hosts.map((host) => ({ host, action, stops: 'service' }))
      if (!member) return hosts.map((host) => ({ host, action: action === 'join' ? action : 'start' }))
      const host = labelOf(member)
      const advice = Object.values(addresses).includes(member.address)
        ? undefined
        : `${host} leaves etcd. Its host keeps the data and the keys: erase it`
      return [{ host, action: 'leave', advice }]
    }
    const changes = steps.flatMap(changesOf).map((change) => ({ ...change, member: true, note: 'etcd' }))
    return { phases: [{ name: 'etcd-members', changes }] }
  },
)

/** Returns the reasons why no member may stop now. Takes the result of look.sh on an etcd host. */
export const kubeadmEtcdHealthProblems = pure((host: string, { stdout = '' }: TaskResult): Problem[] => {
  const { members } = parseLook(stdout)
  const down = members.length === 0 ? [host] : members.filter(({ healthy }) => !healthy).map(labelOf)
  return down.map((name) =>
    withCode(
      'member-down',
      `the etcd member ${name} does not work: see ${commandText('status')}, and run ${commandText('cluster')}`,
    ),
  )
})

/** Returns the variable `firewall_cluster` of an etcd host, which admits only the servers and the other members. */
export const kubeadmEtcdFirewall = pure(
  (
    addresses: Readonly<Record<string, string>>,
    servers: Hosts,
    hostvars: HostVars<{ facts: HostFacts; cluster_node_ip: Text; ansible_host?: string }>,
  ) => {
    const peer = (host: string, ips: readonly string[]) => {
      const given = hostvars[host]!
      const facts = 'facts' in given ? given.facts.network : null
      return {
        host,
        server: true,
        node_ips: ips,
        external_ips: [],
        address: hostvars[host]!.ansible_host ?? host,
        facts,
      }
    }
    return {
      ports: {
        ...{
          server: false,
          etcd: true,
          agent: false,
          api: 2379,
          pod_ports: [],
          kernel_module: null,
          vpn_networks: [],
        },
        listeners: [{ name: 'etcd', port: '2379-2380/tcp', from: 'servers' }],
      },
      peers: [
        ...servers.map((host) => peer(host, hostvars[host]!.cluster_node_ip?.split(',') ?? [])),
        ...Object.entries(addresses).map(([host, address]) => peer(host, [address])),
      ],
      networks: [],
      endpoint_port: 2379,
    }
  },
)
