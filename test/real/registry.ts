import { labDir } from '../lab/paths.js'

/** What a scenario needs besides the lab and conda-forge. */
export const needs = {
  k3s: '--k3s FOLDER, with two releases',
  network: '--k3s FOLDER or --flannel FOLDER',
  flannel: '--flannel FOLDER, with the image of kube-network-policies',
  earlier: '--earlier DIR, a built checkout of the last release',
  tofu: 'tofu in PATH',
} as const

export type Need = keyof typeof needs

export interface Entry {
  readonly needs: readonly Need[]
  /** The cells of docs/contributing/coverage.md. */
  readonly tested: string
  readonly untested: string
}

const entry =
  (...needed: Need[]) =>
  (tested: string, untested = ''): Entry => ({ needs: needed, tested, untested })

const k3s = entry('k3s')
const kubeadm = entry()
const network = entry('network')
const earlier =
  'three servers of the last release: a run without a restart, its backup, a changed setting, a scale-down with a volume, the replacement of a server, a new agent, its backup on empty servers'

/** All scenarios with real clusters. `test:real`, `test:all`, the nightly workflow and docs/contributing/coverage.md read this list. */
export const registry = {
  'k3s-single': k3s(
    'one server: verify, stopped nodes, the rollback of wrong flags and values, a new server whose controllers crash, a damaged SQLite file, scale, drains, a local volume, a reinstalled host, an application that loses its machine and its volume, a new host name, backup, a new token, upgrade, restores, reset',
  ),
  'k3s-ha': k3s(
    'three servers: own CAs, users, zones, failing node checks, the quorum guard, the rollback of wrong flags and of crashing controllers, also after a killed run, damaged backups, a new token, upgrade, restores, a recovery from one server, reset',
    'own CAs with an external database; equal values of product_uuid',
  ),
  'k3s-split': k3s(
    'separate etcd servers: the quorum guard, scale, backup, upgrade, a new token, restores, reset',
  ),
  'k3s-database': k3s('PostgreSQL 15, saved and restored with its own tools: a new token, upgrade, reset'),
  'k3s-init': k3s(
    'the inventory of `tsplay init`: pools, hooks, blocked drains, `--limit`, release channels, a network plugin from manifests',
  ),
  'k3s-tutorial': k3s('the tutorial in a terminal, with unknown host keys and a sudo password'),
  'k3s-airgap': k3s(
    '`tsplay download` and `tsplay apply` without a route to the mirror, a damaged file; the bundle of a crashing API server',
    'the download from GitHub',
  ),
  'k3s-defaults': k3s(
    'all packaged components: an application with a PVC and an Ingress through a failed chart, an upgrade and a restore; disabling Traefik; `firewall_web_from` with ufw, nftables and IPv6',
    '`firewall_web_from` with firewalld or kubeadm',
  ),
  'k3s-sudo-rs': k3s(
    'Debian 13 with sudo-rs, uutils and a sudo password: backup, an empty token, a lost node password, a restore with a restricted ingress, the bundle, reset',
    'Ubuntu 26.04 itself',
  ),
  'k3s-uses': k3s(
    'three servers: a pool that stays scaled; `reset` of a node, and with `--rejoin` of a pool, two servers and the cluster',
  ),
  'k3s-apply': k3s(
    'three servers, by `tsplay apply`: agents, a setting, labels and taints, a deleted manifest, upgrade, the replacement of a working and of a dead server',
    'deleted charts',
  ),
  'k3s-earlier': entry('k3s', 'earlier')(earlier),
  'k3s-absent': k3s(
    '`--skip-unreachable` with ufw: a join, a changed chart and an upgrade while an agent is off; then its update, and a file in its volume',
    'several servers',
  ),
  'k3s-unfinished': k3s(
    'checks that fail again: a blocked pod network, a missing replica of CoreDNS, a new token with a broken agent. CoreDNS that scales: adding and removing a node, an upgrade, a reboot',
    'several servers; more than three nodes',
  ),
  'k3s-broken': k3s(
    "the diagnoses and remedies of `status`, with three servers: a full disk, a cordon, another version, etcd's space alarm, lost quorum, a crashing server, damaged databases, expired certificates, a changed address",
    'a changed address of an agent',
  ),
  'k3s-losses': k3s(
    'three servers with ufw: an agent, the first server, another one, two and all of them are off, reinstalled, replaced, or back with old data',
  ),
  'k3s-lists': k3s(
    '`firewall_api_from` without a firewall: scale, rejoin, more servers, a dead agent, a restore; a failed first start, a deleted Node, former external addresses',
  ),
  'k3s-interruptions': k3s(
    'three servers: killed and interrupted runs of scale, rejoin, token, certificates, secrets-encryption and restore',
    'a creation and an upgrade, except with the stand-in',
  ),
  'k3s-applications': k3s(
    'a request each second through Traefik during reboot, patch, upgrade, rejoin, replace and scale; the site at `api_vip`; a killed drain; workloads that crash',
    'the pods of operators, and batches of several agents, except in unit tests',
  ),
  'k3s-volumes': k3s(
    'a StatefulSet under writes moves in scale, replace and rejoin, with kills, power cuts, a full target and a missing image; 20 backups of a busy SQLite; its restore after a reinstalled worker, a lost one, and the loss of all machines',
    'several servers; a pause with cgroup v2, except outside a cluster',
  ),
  'k3s-random': k3s('seeded operations and faults on three servers, compared with a model'),
  'k3s-backups': k3s(
    'a SQLite database of 300 MB under constant writes, with `sqlite3` and with Python; scheduled and copied backups; a full disk; the schedule after a move to etcd',
  ),
  'k3s-offsite-etcd': k3s(
    'snapshots in SeaweedFS 4.18: a restore on three new servers; a wrong key, a truncated object, a dead bucket, `etcd-s3-config-secret`',
    'Amazon S3; a proxy; the role of an instance. TLS and listings of several pages only with a stand-in',
  ),
  'k3s-offsite-sqlite': k3s('a scheduled copy with rclone, and its restore on a new server', 'restic, rsync'),
  'k3s-secrets': k3s(
    'the tokens of agents and encrypted Secrets, with three servers: a reinstalled and a removed agent, a new token, a new CA, restores from S3 and from an older backup on empty servers, each with two restarts',
    'a new client CA; a certificate that has really expired',
  ),
  'k3s-earlier-secrets': entry(
    'k3s',
    'earlier',
  )(
    'three servers of the last release: a new and a removed agent, its snapshot in S3 on empty servers, and an interrupted change of the token, each with two restarts',
  ),
  'k3s-objects': k3s(
    'manifests and charts: records of earlier releases, moves, failing and slow charts, HelmChartConfigs, private charts, random edits, a saved plan; a hand-over to an imitated Flux',
    'the real Flux and Argo CD; a server with Helm. The Helm controller of v1.35 and later, and `retry`, only in a model',
  ),
  'k3s-encrypted': k3s('a pod reads passwords from vault and sops files; disabling Traefik'),
  'k3s-traefik': entry(
    'k3s',
    'earlier',
  )(
    "Traefik's first installation, and its upgrade from chart 37 to 39; no run of Helm on a cluster of the last release",
  ),
  'k3s-replace': entry('k3s', 'tofu')(
    '`replace.yaml` on a pool of two: a killed run, failing new hosts. A Deployment must serve every request',
    'an old host that is down, except with the stand-in',
  ),

  'kubeadm-daily': kubeadm(
    '**in CI:** check mode, create, verify, packets through ufw, users, wrong backups, the default backup, an ignored NetworkPolicy, an agent that downloads from an HTTPS server and a registry, requests during a reboot, scale with a PodDisruptionBudget and a volume, a plan while the API server restarts, reset',
    'dl.k8s.io and registry.k8s.io themselves',
  ),
  'kubeadm-single': kubeadm(
    'one server: addons, certificates, a change of the cgroup driver, reboot, the rollback of wrong flags and of crashing controllers, also after a killed run, repair with the API server down, backup, restores',
    'Calico, IPVS, CRI-O',
  ),
  'kubeadm-ha': kubeadm(
    'three servers with `api_vip`: killed runs, failover, lost quorum, upgrade, new settings, damaged databases, a reinstalled server, restore, removals. With `--plans`, the plans against the journals of the hosts',
    "the rollback of a runtime's settings; `api_vip` with nftables or firewalld; etcd 3.5 to 3.6",
  ),
  'kubeadm-etcd': kubeadm(
    'three separate hosts with etcd 3.5.16: a dead and a reinstalled member, certificates, backup, restore, the loss of all members, a second server, reset',
    'upgrades of etcd or Kubernetes; the removal of a working member; own CAs; scheduled backups; the download from GitHub',
  ),
  'kubeadm-access': kubeadm(
    'own CAs, users and groups, failing node checks, certificates, a restore on new hosts',
  ),
  'kubeadm-external-ca': kubeadm(
    'CA keys on your machine: users, certificates, backup, restore, a second server, upgrade, reset; a search for the keys on all hosts',
    'separate etcd hosts',
  ),
  'kubeadm-sources': kubeadm(
    'an external etcd; a mirror; packages from an apt repository; charts',
    'the rpm repository',
  ),
  'kubeadm-ubuntu': kubeadm(
    'simulated Ubuntu 22.04 and 24.04: verify, a proxy with a private mirror, patch, the warning of a removed API, nodes without systemd-resolved, an upgrade and a reboot with CoreDNS that scales',
    "Ubuntu's own packages; that warning with k3s",
  ),
  'kubeadm-adopted': kubeadm(
    'two nodes of plain `kubeadm init` and `join`: `init --from`, adoption without a restart, a new node, upgrade, backup, restore',
    'several servers',
  ),
  'kubeadm-shards': kubeadm('`prepare.yaml`; three shards in pods'),
  'kubeadm-uses': kubeadm('the steps of `k3s-uses`'),
  'kubeadm-apply': kubeadm('the steps of `k3s-apply`, with ufw, own CAs, zones and a deleted chart'),
  'kubeadm-earlier': entry('earlier')(earlier),
  'kubeadm-plans': kubeadm(
    'the recorded plans: empty hosts, one server, a cluster in use, three servers, lost hosts',
  ),
  'kubeadm-in-use': kubeadm(
    'a local volume through a scale-down and a removal; a reinstalled host; an application that loses its machine and its volume; a new host name',
  ),
  'kubeadm-absent': kubeadm('the steps of `k3s-absent`', 'several servers'),
  'kubeadm-unfinished': kubeadm(
    'checks that fail again: a blocked pod network, edited addons, a NotReady node, CoreDNS without pods',
    'several servers',
  ),
  'kubeadm-effects': kubeadm(
    'a copied static pod, a deleted kube-proxy, failing probes, a restore with a dead API server, the CPU manager, `serverTLSBootstrap`; the refusals of an unenforced NetworkPolicy and of an old kube-proxy with nftables',
  ),
  'kubeadm-broken': kubeadm(
    'the diagnoses and remedies of `status`: a full disk, a cordon, another version, a stopped containerd, the space alarm, a crashing API server, expired certificates, a changed address; a reset with the API server down',
    'a changed address of a server',
  ),
  'kubeadm-losses': kubeadm(
    'three servers with `api_vip`: a reinstalled agent and server; the refusal while a former server works; all servers replaced, with an interrupted restore',
    'the other cases of `k3s-losses`',
  ),
  'kubeadm-lists': kubeadm(
    '`firewall_api_from` without a firewall: scale and rejoin of an agent',
    'new servers',
  ),
  'kubeadm-interruptions': kubeadm(
    'killed and interrupted runs of scale, rejoin, certificates and restore',
    'several servers',
  ),
  'kubeadm-applications': kubeadm(
    'a request each second during a reboot; a StatefulSet; workloads that crash',
    'several servers',
  ),
  'kubeadm-volumes': kubeadm(
    'the restore of a volume of the type `hostPath`, after a reinstalled worker and after the loss of all machines',
    'the provisioner itself',
  ),
  'kubeadm-random': kubeadm('seeded operations and faults, compared with a model', 'three servers'),
  'kubeadm-schedule': kubeadm('scheduled backups: the timer, the retention, restores', 'several servers'),
  'kubeadm-offsite': kubeadm(
    'a scheduled copy with rclone, and its restore on a new server',
    'restic, rsync',
  ),
  'kubeadm-objects': kubeadm(
    'Helm from a mirror, and the steps of `k3s-objects` that need no Helm controller',
    'the published archive of Helm',
  ),
  'kubeadm-replace': entry('tofu')('the steps of `k3s-replace`'),

  'network-none': network(
    'no firewall: packets from pod to pod, to a Service, DNS, the API and another host; node ports and host ports. All after the join, a reload and a power cut',
    'IPv6; other flannel backends',
  ),
  'network-ufw': network('those packets with ufw, which closes etcd, the kubelet and VXLAN to another host'),
  'network-nftables': network('the steps of `network-ufw`, with nftables'),
  'network-firewalld1': network(
    'the steps of `network-ufw`, with firewalld 1.3. Host ports need new pods after a reload',
  ),
  'network-firewalld2': network('the steps of `network-ufw`, with firewalld 2.3', '`StrictForwardPorts`'),
  'network-vagrant': network(
    'identical NAT interfaces, with SSH aliases',
    'Vagrant itself; `.local` names and forwarded ports, except with the stand-in',
  ),
  'network-private': network(
    'a public and a private interface, without a packet between the public addresses',
    'dual stack',
  ),
  'network-faults': network(
    "VXLAN dropped between the hosts; a blocked port; a restore that changes a node's subnet",
  ),

  'vm-k3s': k3s(
    'an agent in an emulated virtual machine, with cgroup v2, swap and AppArmor: verify, changes of the cgroup driver with containerd 1.7 and Docker 26, a reboot with ufw, reset',
    'KVM',
  ),
  'vm-server': k3s(
    'a single k3s server in that virtual machine: create, a second run, a reboot with ufw, reset',
    'several servers; kubeadm; packaged components other than CoreDNS',
  ),
  'vm-kubeadm': kubeadm('the steps of `vm-k3s`. Docker needs `--cri-dockerd`'),
  'vm-policies': entry('flannel')(
    'kube-network-policies with flannel: an interrupted creation, a join, a dropped packet, a kernel without queues, turning it off and on, a missing image',
    'the published image; egress rules; a restore. The steps `off` and `on` have not run yet',
  ),
  'vm-nested': entry()(
    'the lab inside that virtual machine, with the stand-in: the setup of a fresh clone, create, a reboot, a power cut, reset',
    '`npm run demo` and the lab tests, which are too slow without KVM',
  ),
  terraform: entry('tofu')(
    'inventories from OpenTofu 1.11: the output, the state and a program',
    'Terraform itself; `ansible_host` resources',
  ),
  docker: k3s(
    '`docker.yaml` with Docker 26.1: more and fewer agents, three servers, a blocked drain, a restart of Docker, removal',
    'the image `rancher/k3s`, Docker Desktop',
  ),
  conformance: k3s(
    '`conformance.yaml` with a real kubelet and a stand-in for the image: focus and skip, results, the time limit, a killed run',
    '**the upstream image**',
  ),
} satisfies Record<string, Entry>

export type ScenarioName = keyof typeof registry

export const isScenario = (name: string): name is ScenarioName => Object.hasOwn(registry, name)

/** All scenarios use this lab, so only one runs at a time. */
export const realLabDir = (): string => `${labDir()}-real`
