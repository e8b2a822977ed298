import { expect, it } from 'vitest'
import { failures } from '../roles/play.js'
import { folder, k3s, localFile, run } from './cluster.js'

interface Case {
  readonly hosts?: string
  readonly vars?: object
  /** Set if the role would disturb the other tests. */
  readonly check?: true
}

/** The public roles that work on a cluster. k3s_docker, k3s_rootless and node_conformance have their own hosts and tests. */
const roles: Readonly<Record<string, Case>> = {
  ...{ preflight: {}, node_prep: {}, container_runtime: {}, cgroup_driver: {}, firewall: {} },
  api_vip: { hosts: 'server', vars: { api_vip: k3s.address('server-1').replace(/\d+$/, '9') }, check: true },
  k3s_server: { hosts: 'server' },
  k3s_agent: { hosts: 'agent' },
  ...{ k3s_upgrade: {}, k3s_certificates: {}, kube_addons: {}, kube_node: {}, kube_status: {} },
  k3s_backup: { hosts: 'server', vars: { backup_dir: `${folder}/alone` } },
  k3s_power: { hosts: 'agent-1', vars: { power: 'started' } },
  k3s_reset: { hosts: 'agent-1', check: true },
  kube_bundle: { vars: { bundle: `${folder}/bundle.tar.gz` } },
  kube_kubeconfig: { hosts: 'server-1', vars: { kubeconfig: `${folder}/kubeconfig` } },
  kube_reboot: { hosts: 'agent-1', check: true },
  kube_remove: { hosts: 'server', vars: { cluster_remove_names: ['agent-2'] }, check: true },
  kube_rolling: {
    hosts: 'agent-1',
    vars: {
      kube_change: { action: 'restart', stops: 'service' },
      kube_apply: { role: 'k3s_power', tasks: 'restart' },
    },
    check: true,
  },
}

export function alone(): void {
  it.each(Object.entries(roles))('%s', async (role, { hosts = 'server:agent', vars = {}, check }) => {
    const play = { hosts, become: true, roles: [{ role, vars }] }
    const result = await run(localFile('play.yaml', JSON.stringify([play])), {
      args: check ? ['--check'] : [],
    })
    expect([result.code, failures(result)]).toEqual([0, ''])
    expect(result.events.some((event) => event.type === 'task_started' && event.task.role === role)).toBe(
      true,
    )
  })
}
