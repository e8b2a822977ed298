import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, test } from 'vitest'
import { readCases } from '../../support/cases.js'
import { modules } from '../../support/library.js'

const root = resolve(import.meta.dirname, '../../..')
const caseFiles = readCases(resolve(root, 'test/cases'))

/** Modules without case files: the prerequisite that a case file cannot provide, and the test that covers them instead. */
const testedElsewhere: Readonly<Record<string, readonly [why: string, test: string]>> = {
  capabilities: ['getcap and setcap', 'test/processes/modules/system/tools.test.ts'],
  filesystem: ['mkfs and an image', 'test/processes/modules/disks/images.test.ts'],
  parted: ['parted and an image', 'test/processes/modules/disks/images.test.ts'],
  git: ['git and a repository', 'test/processes/modules/files/git.test.ts'],
  pip: ['pip and packages', 'test/processes/modules/packages/pip.test.ts'],
  ...Object.fromEntries(
    Object.keys(modules)
      .filter((name) => /^(?:mysql|postgresql)_/.test(name))
      .map((name) => [name, ['a database', 'test/slow/modules/databases.test.ts'] as const]),
  ),
  ...Object.fromEntries(
    ['cluster_info', 'setting_changes', 'cluster_settings', 'leave', 'node_settings', 'quorum', 'step'].map(
      (name) => [`kubeadm_${name}`, ['the paths of a node', 'test/lab/modules/kubeadm.test.ts'] as const],
    ),
  ),
  kube_installation: ['the paths of a node', 'test/lab/modules/installation.test.ts'],
  k3s_user_kubeconfig: ['the home of a user', 'test/lab/modules/installation.test.ts'],
  kube_checkpoint: ['a change between two runs', 'test/unit/roles/machines/node-files.test.ts'],
  kube_unproven: ['a change between two runs', 'test/unit/roles/machines/node-files.test.ts'],
  kube_unproven_info: ['a change between two runs', 'test/unit/roles/machines/node-files.test.ts'],
  kube_defragment: ['etcd', 'test/unit/roles/status/modules.test.ts'],
  kube_evidence: ['a node', 'test/unit/roles/status/modules.test.ts'],
  kube_probe: ['a node', 'test/unit/roles/status/modules.test.ts'],
  kube_schedule_state: ['old files', 'test/unit/roles/status/modules.test.ts'],
  kube_server_backups: ['old files', 'test/unit/roles/status/modules.test.ts'],
  kube_space: ['a full disk', 'test/unit/roles/status/modules.test.ts'],
  k3s_bucket_list: ['a bucket', 'test/processes/roles/bucket.test.ts'],
  k3s_bucket_download: ['a bucket', 'test/processes/roles/bucket.test.ts'],
  k3s_disabled_components: ['a manifest of k3s', 'test/unit/roles/machines/node-files.test.ts'],
  kube_manifest_file: ['a manifest of k3s', 'test/unit/roles/machines/node-files.test.ts'],
  kube_objects: ['a cluster', 'test/integration/roles/kubernetes/helm.test.ts'],
  k3s_wake_pods: ['a cluster', 'test/integration/roles/kubernetes/first-pods.test.ts'],
  kube_traefik_info: ['a cluster', 'test/integration/roles/kubernetes/helm.test.ts'],
  kube_failed_charts: ['a cluster', 'test/integration/roles/kubernetes/helm.test.ts'],
  kubeadm_images: ['a container runtime', 'test/processes/roles/kubeadm/images.test.ts'],
  kubeadm_policy_plan: ['a cluster', 'test/integration/roles/kubernetes/network-policies.test.ts'],
  kube_first_configs: ['the variables of a run', 'test/processes/roles/first-configs.test.ts'],
  kube_silent_nodes: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  kube_former_servers: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  kube_lost_nodes: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  k3s_join_token: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  k3s_token_info: ['the files of k3s', 'test/unit/roles/machines/node-files.test.ts'],
  kube_held_pods: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  kube_vacate: ['a cluster', 'test/integration/roles/kubernetes/applications.test.ts'],
  kube_await_workloads: ['a cluster', 'test/integration/roles/kubernetes/applications.test.ts'],
  kube_volumes: ['a cluster', 'test/integration/roles/kubernetes/volumes.test.ts'],
  ...Object.fromEntries(
    [
      'list',
      'record',
      'patch',
      'delete',
      'cordon',
      'workloads',
      'api_metrics',
      'kubelet_driver',
      'dns',
      'person_objects',
    ].map((name) => [
      `kube_${name}`,
      ['a cluster', 'test/integration/roles/kubernetes/api.test.ts'] as const,
    ]),
  ),
  ...Object.fromEntries(
    [
      'kube_network_pods',
      'kube_verify_pods',
      'kube_person_signing',
      'kubeadm_dns',
      'kubeadm_addon_objects',
      'kubeadm_status_info',
    ].map((name) => [name, ['a cluster', 'test/integration/roles/kubernetes/api.test.ts'] as const]),
  ),
  ...Object.fromEntries(
    [
      'kube_provisioned_volumes',
      ...['backup', 'check', 'restore', 'hold', 'move', 'plan', 'settle'].map(
        (name) => `kube_volume_${name}`,
      ),
    ].map((name) => [name, ['a cluster', 'test/integration/roles/kubernetes/moves.test.ts'] as const]),
  ),
  k3s_leave: ['a cluster', 'test/processes/roles/k3s-leave.test.ts'],
  k3s_stalled_cache: ['a cluster', 'test/processes/roles/stalled-cache.test.ts'],
  k3s_docker_cluster: ['Docker', 'test/lab/modules/docker.test.ts'],
  k3s_docker_remove: ['Docker', 'test/lab/modules/docker.test.ts'],
  node_conformance_host: ['Docker and a kubelet', 'test/lab/modules/docker.test.ts'],
  npm: ['npm and packages', 'test/processes/modules/packages/tools.test.ts'],
  zypper_repository: ['zypper', 'test/processes/modules/packages/tools.test.ts'],
  k8s: ['a cluster', 'test/integration/roles/kubernetes/api-server.test.ts'],
  k8s_info: ['a cluster', 'test/integration/roles/kubernetes/api-server.test.ts'],
  k8s_drain: ['a cluster', 'test/integration/roles/kubernetes/workloads.test.ts'],
  k8s_scale: ['a cluster', 'test/integration/roles/kubernetes/workloads.test.ts'],
  helm_info: ['helm and a cluster', 'test/integration/roles/kubernetes/helm.test.ts'],
  helm: ['helm and a cluster', 'test/processes/roles/kubernetes/collection.test.ts'],
  helm_repository: ['helm', 'test/processes/roles/kubernetes/collection.test.ts'],
  make: ['make', 'test/processes/modules/system/tools.test.ts'],
  seboolean: ['SELinux’s tools', 'test/processes/modules/system/tools.test.ts'],
  seport: ['SELinux’s tools', 'test/processes/modules/system/tools.test.ts'],
  apk: ['Alpine’s own program and packages', 'test/lab/modules/apk.test.ts'],
  dnf: ['rpm’s tools and packages', 'test/slow/modules/packages.test.ts'],
  firewalld: ['its daemon', 'test/slow/modules/firewalld.test.ts'],
  k8s_manifest: ['a cluster', 'test/lab/modules/k8s.test.ts'],
  k8s_node: ['a cluster', 'test/lab/modules/k8s.test.ts'],
  k8s_wait: ['a cluster', 'test/lab/modules/k8s.test.ts'],
  pacman: ['its tools and packages', 'test/slow/modules/packages.test.ts'],
  reboot: ['a host that goes away', 'test/lab/modules/system.test.ts'],
  rpm_key: ['rpm’s tools', 'test/slow/modules/packages.test.ts'],
  zypper: ['rpm’s tools and packages', 'test/slow/modules/packages.test.ts'],
}

/** Modules whose cases do not run on the busybox host, with the reason. */
const notOnBusybox: Readonly<Record<string, string>> = {
  alternatives: 'busybox has no alternatives',
  apt: 'busybox has no dpkg',
  apt_repository: 'busybox has no apt',
  deb822_repository: 'busybox has no apt',
  cron: 'the busybox host runs no cron',
  getent: 'the busybox host has no getent',
  package_facts: 'the busybox host has no package manager',
  service_facts: 'the busybox host has no service manager',
  iptables: 'the busybox host has no iptables',
  debconf: 'busybox has no debconf',
  dpkg_selections: 'busybox has no dpkg',
  locale_gen: 'the busybox host has no locales',
  openssl_dhparam: 'the busybox host has no openssl',
  openssh_keypair: 'the busybox host has no ssh-keygen',
  k3s_start: 'the busybox host has no service manager',
  modprobe: 'the busybox host has no kmod, and no modules of the kernel',
  nftables: 'busybox has no nft',
  package: 'the busybox host has no package manager',
  service: 'the busybox host has no service manager',
  systemd: 'busybox has no systemd',
  timezone: 'the busybox host has no time zones',
  ufw: 'busybox has no ufw',
  uri: 'busybox has no curl',
}

const casesOf = (name: string) =>
  caseFiles.filter(({ module }) => module === name).flatMap(({ cases }) => cases)

test.each(Object.keys(modules))('%s has cases for both kinds of host, or a listed exemption', (name) => {
  const cases = casesOf(name)
  const exemption = testedElsewhere[name]
  if (exemption) {
    expect(cases).toEqual([])
    const text = existsSync(resolve(root, exemption[1]))
      ? readFileSync(resolve(root, exemption[1]), 'utf8')
      : ''
    expect(text, `${exemption[1]} is said to test it`).toContain(name)
    expect(text, `${exemption[1]} runs it under each shell`).toMatch(
      /\.each\((?:shellNames|slowTestShells)\)/,
    )
    return
  }
  expect(cases.length, 'test/cases has none of it').toBeGreaterThan(0)
  const plain = cases.filter(({ needs }) => needs !== 'systemd')
  const onBusybox = plain.some(({ shells }) => shells?.includes('busybox') ?? true)
  expect(onBusybox, 'cases that a busybox host runs').toBe(!(name in notOnBusybox))
})

test('every exemption and case file refers to an existing module', () => {
  expect(
    [...Object.keys(testedElsewhere), ...Object.keys(notOnBusybox)].filter((name) => !(name in modules)),
  ).toEqual([])
  expect(caseFiles.map(({ module }) => module).filter((name) => !(name in modules))).toEqual([])
})
