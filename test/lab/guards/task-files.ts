import { expect, it } from 'vitest'
import { changedTasks } from '../roles/play.js'
import { during, expectStop, k3s, localFile, run } from './cluster.js'

/** A guard whose state this cluster cannot reach cheaply. Its task file runs alone, and `vars` replace the results of earlier tasks. */
interface Case {
  readonly title: string
  /** ROLE/FILE */
  readonly tasks: string
  /** The file of the guard, if it is another. */
  readonly guard?: string
  readonly host?: string
  readonly vars?: object
  /** Writes to /etc/kubernetes. */
  readonly script?: string
}

const k3sCases: readonly Case[] = [
  {
    title: 'a copy that would stop the only server',
    tasks: 'k3s_backup/sqlite/check-copy',
    vars: { k3s_sqlite_program: { stdout: '' } },
  },
  {
    title: 'the reboot of a running node',
    tasks: 'node_prep/reboot',
    vars: { kube_installed: { service: 'active' }, node_prep_reboot: true },
  },
  { title: 'a reboot without an API', tasks: 'kube_reboot/compare', vars: { kube_api_host: null } },
  {
    title: 'an empty snapshot',
    tasks: 'k3s_restore/check-data',
    vars: {
      k3s_restore_source_path: '/dev/null',
      k3s_restore_password: 'the-password',
      k3s_snapshot: { name: 'empty' },
    },
  },
  {
    title: 'a revoked user who keeps access',
    tasks: 'kube_kubeconfig/user',
    vars: {
      k3s_person: { id: 'alice', user: 'alice', revoke: true, role: null, namespace: null, groups: [] },
      k3s_person_file: 'unused',
      k3s_person_kubectl: ['true'],
      k3s_person_options: { warnings: [] },
      k3s_person_plan: { problems: [], deleted: [], applied: [], access: ['a group'], valid_until: null },
    },
  },
  {
    title: 'a change that the plan lacks',
    tasks: 'k3s_power/restarted',
    guard: 'turn.yaml',
    vars: { kube_phase: 'token', kube_planned_turn: { action: 'none', change: {} } },
  },
  {
    title: 'a host that the plan could not identify',
    tasks: 'kube_remove/reset/identified',
    vars: { kube_volume_directories: {}, kube_owner: { state: 'unreachable' } },
  },
  {
    title: 'a removal without its successor',
    tasks: 'kube_remove/remove-nodes',
    guard: 'await-successors.yaml',
    vars: {
      kube_removal: { api_host: 'server-1', leave: [] },
      kube_remove_successors: ['missing'],
      cluster_successor_timeout: 1,
    },
  },
  {
    title: 'a second cluster',
    tasks: 'k3s_server/main',
    host: 'agent-1',
    vars: { k3s_joins: false, kube_running_servers: ['server-2'] },
  },
  {
    title: 'a secret on the command line',
    tasks: 'k3s_service/main',
    guard: 'check-args.yaml',
    vars: { k3s_args: '--token=visible', k3s_config: {} },
  },
  {
    title: 'an upgrade without a snapshot',
    tasks: 'k3s_upgrade/save',
    vars: { kube_phase: 'k3s-snapshot', k3s_snapshot_host: null },
  },
  {
    title: 'the loss of objects with a component',
    tasks: 'k3s_upgrade/components',
    vars: { k3s_component_plan: { refusal: 'a loss', warnings: [] } },
  },
  {
    title: 'a backup of an external database',
    tasks: 'k3s_backup/main',
    vars: { k3s_external_database: true },
  },
  {
    title: 'servers with different keys',
    tasks: 'k3s_credentials/encryption/show',
    vars: {
      k3s_encryption_nodes: {},
      k3s_encryption_primary: 'server-1',
      k3s_encryption_hashes_match: false,
    },
  },
  {
    title: 'an old token that still works',
    tasks: 'k3s_credentials/token/finished',
    vars: {
      k3s_token_needs_rotation: true,
      k3s_token_old: 'the-old-token',
      k3s_token_new: 'the-new-token',
      k3s_token_test_results: { results: [{ rc: 0 }] },
    },
  },
  {
    title: 'a new cgroup driver under running pods',
    tasks: 'cgroup_driver/guard',
    vars: { cgroup_change_description: 'the driver changes', cgroup_driver_drain: false },
  },
  {
    title: 'a firewall without the address of a node',
    tasks: 'firewall/configure',
    vars: { firewall_unknown_peers: ['agent-1'] },
  },
  {
    title: 'a virtual address that is in use',
    tasks: 'api_vip/check',
    vars: {
      api_vip: k3s.address('agent-1'),
      api_vip_problem: null,
      api_vip_servers: ['server-1'],
      api_vip_ping: { rc: 0 },
    },
  },
]

const kubeadmCases: readonly Case[] = [
  { title: 'a reset of k3s', tasks: 'kubeadm_node/reset' },
  {
    title: 'a node of another installer',
    tasks: 'kubeadm_cluster/require-adopted',
    script: 'touch kubelet.conf',
  },
  {
    title: 'a restart while etcd does not respond',
    tasks: 'kube_rolling/may-stop',
    guard: 'kubeadm_cluster/tasks/quorum.yaml',
    vars: { kube_turn: { quorum: true, cordon: null, drain: false }, kubeadm_quorum_host: 'server-2' },
  },
  {
    title: 'a join while etcd does not respond',
    tasks: 'kubeadm_node/join',
    guard: 'quorum.yaml',
    vars: { kubeadm_api_host: 'server-2' },
  },
  {
    title: 'the removal of the API endpoint',
    tasks: 'kubeadm_cluster/steps/update-server-url',
    script: `echo 'fixed {"api_endpoint":"server-2:6443"}' >tsplay/state`,
    vars: { kube_removal: { leave: [{ name: 'server-2', addresses: [] }] } },
  },
  {
    title: 'an etcd that cannot read the data',
    tasks: 'kubeadm_node/check-etcd',
    script: "printf '#!/bin/sh\\necho registry/etcd:3.5.21' >kubeadm; chmod +x kubeadm",
    vars: {
      kubeadm_paths: { bin: '/etc/kubernetes' },
      kubeadm_plan: { answer: { members: [{ name: 'server-1', version: '3.6.5' }] } },
    },
  },
  {
    title: "the user's registry file",
    tasks: 'kubeadm_node/registries',
    vars: {
      kubeadm_registry_files: [{ dest: '/etc/kubernetes/hosts.toml', content: '' }],
      kubeadm_runtime_files: { stdout_lines: ['/etc/kubernetes/hosts.toml 0'] },
    },
  },
  { title: 'a backup without keys', tasks: 'kubeadm_backup/main', vars: { with_tls: false } },
  { title: 'a backup of an external etcd', tasks: 'kubeadm_backup/main', vars: { kubeadm_has_etcd: false } },
  { title: 'a restore of some servers', tasks: 'kubeadm_backup/restore/check', vars: { backup: '.' } },
  { title: 'an etcd host of another cluster', tasks: 'kubeadm_etcd/owner' },
  {
    title: 'a reboot while a separate etcd is down',
    tasks: 'kubeadm_etcd/healthy',
    vars: { kube_phase: 'reboot' },
  },
  {
    title: 'the wipe of etcd while a server remains',
    tasks: 'kubeadm_etcd/wipe',
    vars: { kubeadm_etcd_plan: { steps: [{ hosts: [] }] } },
  },
]

const kubeadm = { distribution: 'kubeadm', kubeadm_version: 'v1.34.3', kubeadm_timeout: 1 }

export function taskFiles(): void {
  const all = [...k3sCases, ...kubeadmCases.map((each) => ({ ...each, vars: { ...kubeadm, ...each.vars } }))]
  it.each(all)('$tasks stops at $title', async ({ tasks, guard, host = 'server-1', vars = {}, script }) => {
    if (script)
      await during(
        host,
        `mkdir -p /etc/kubernetes/tsplay; cd /etc/kubernetes; ${script}`,
        'rm -r /etc/kubernetes',
      )
    const [name, file] = tasks.split(/\/(.*)/)
    const play = {
      hosts: host,
      become: true,
      roles: ['kube_cluster'],
      tasks: [{ include_role: { name, tasks_from: file } }],
    }
    const result = await run(localFile('play.yaml', JSON.stringify([play], null, 1)), { vars })
    expectStop(result, guard ?? `${name}/tasks/${file}.yaml`)
    expect(changedTasks(result)).toEqual([])
  })
}
