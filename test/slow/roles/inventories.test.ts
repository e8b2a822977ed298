import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, vi } from 'vitest'
import { buildStandIns } from '../../lab/k3s/build.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { changes, failures, play } from '../../lab/roles/play.js'
import { run } from '../../lab/run.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const tsplay = (...args: string[]) => run(process.execPath, [program, ...args], { cwd: root })

// The timeout is generous: an idle machine needs about a tenth of it.
vi.setConfig({ testTimeout: 300_000 })

describe('the example inventories', () => {
  it.each(readdirSync(`${root}/inventories`).filter((name) => name.endsWith('.yaml')))(
    '%s has hosts for every playbook',
    async (name) => {
      const playbooks = ['cluster', 'upgrade', 'reset'].map((playbook) => `playbooks/${playbook}.yaml`)
      const listed = await tsplay('-i', `inventories/${name}`, ...playbooks, '--list-hosts')
      expect(listed).toMatchObject({ code: 0, stderr: '' })
      expect(listed.stdout.match(/192\.0\.2\.11$/gm)!.length).toBeGreaterThan(playbooks.length)
    },
  )
})

const release = 'v1.31.12+k3s1'
/** The optional variables that are commented out in the k3s-ansible sample, with its values. */
const optional = `
    extra_server_args: ""
    extra_agent_args: ""
    extra_install_envs: { 'INSTALL_K3S_SKIP_SELINUX_RPM': 'true' }
    cluster_context: k3s-ansible
    api_port: 6443
    k3s_server_location: /var/lib/rancher/k3s
    systemd_dir: /etc/systemd/system
    user_kubectl: true
    manage_firewall: false
    k3s_wait_ready: false
    k3s_server_wait_etcd_voters: false
    extra_manifests: []
`
/** Returns the k3s-ansible sample inventory with only the hosts and the token filled in. */
const sample = (server: string, agents: readonly string[], optionals: string): string => `---
k3s_cluster:
  children:
    server:
      hosts:
        ${server}:
    agent:
      hosts:
${agents.map((agent) => `        ${agent}:\n`).join('')}
  vars:
    ansible_port: 22
    ansible_user: debian
    k3s_version: ${release}
    token: "changeme!"
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
${optionals}`

describe('an inventory written for k3s-ansible', () => {
  it('builds a cluster without modification', async () => {
    const lab = openLab(ourLabDir())
    const hosts = ['server-1', 'agent-1', 'agent-2']
    await Promise.all(hosts.map((name) => lab.fresh(name)))
    const [server, ...agents] = hosts.map((name) => lab.hosts.find((host) => host.name === name)!.address)
    const inventory = join(lab.dir, 'sample.yaml')
    writeFileSync(inventory, sample(server!, agents, ''))
    // Other tests take their releases from `<lab>/k3s`.
    const releases = join(lab.dir, 'sample-k3s')
    await buildStandIns(releases, [release])
    // The lab's connection settings and k3s release.
    const labVars = {
      ansible_ssh_private_key_file: join(lab.dir, 'id_ed25519'),
      ansible_ssh_common_args: `-o UserKnownHostsFile=${join(lab.dir, 'known_hosts')}`,
      airgap_dir: join(releases, release),
    }
    const installed = await play(inventory, 'cluster', '-e', JSON.stringify(labVars))
    expect(failures(installed)).toBe('')
    const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')
    expect(stdout.match(/ Ready /g)).toHaveLength(3)
    // The optional variables have the same defaults in tsplay, so setting them changes nothing.
    writeFileSync(inventory, sample(server!, agents, optional))
    const again = await play(inventory, 'cluster', '-e', JSON.stringify(labVars))
    expect(failures(again)).toBe('')
    expect(changes(again)).toEqual(Object.fromEntries([server!, ...agents].map((host) => [host, 0])))
    await Promise.all(hosts.map((name) => lab.fresh(name)))
  })
})
