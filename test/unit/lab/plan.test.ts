import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { parse } from 'yaml'
import { renderInventory } from '../../lab/inventory.js'
import { labDir, labNames } from '../../lab/paths.js'
import { counts, hostsToMake, refuseOtherDistribution } from '../../lab/plan.js'
import type { LabState } from '../../lab/state.js'

const EMPTY: LabState = {
  version: 1,
  bridge: 'tsl1a2b',
  mac: '02:00:00:00:00:01',
  subnet: '10.213.7',
  rules: [],
  hosts: [],
}
const IMAGES = { systemd: '/image/debian', busybox: '/image/busybox', vm: '/image/vm' }
const withHosts = (size: Parameters<typeof counts>[0]): LabState => ({
  ...EMPTY,
  hosts: hostsToMake('/lab', EMPTY, size, IMAGES),
})

describe('counts', () => {
  it.each([
    [{}, [3, 2, 0]],
    [{ nodes: 4 }, [3, 1, 0]],
    [{ nodes: 3 }, [1, 2, 0]],
    [{ nodes: 1 }, [1, 0, 0]],
    [{ nodes: 0, busybox: 2 }, [0, 0, 2]],
    [{ nodes: 7, servers: 5 }, [5, 2, 0]],
    [{ servers: 7 }, [7, 0, 0]],
  ])('computes the number of each kind of host for %o', (size, [server, agent, busybox]) =>
    expect(counts(size)).toEqual({ server, agent, busybox }),
  )

  it.each([
    [{ nodes: 2, servers: 3 }, '--servers 3 is more than --nodes 2'],
    [{ nodes: 0 }, 'a lab of no hosts'],
    [{ busybox: -1 }, '--busybox takes a whole number'],
  ])('rejects %o', (size, message) => expect(() => counts(size)).toThrow(message))
})

describe('hostsToMake', () => {
  it('makes only the agents virtual machines, and gives emulated ones longer timeouts', () => {
    const state = withHosts({ nodes: 2, vm: 'emulated' })
    expect(state.hosts.map(({ name, vm, image }) => [name, vm, image])).toEqual([
      ['server-1', undefined, '/image/debian'],
      ['agent-1', 'emulated', '/image/vm'],
    ])
    const { vars, children } = parse(renderInventory('/lab', state)).k3s_cluster
    expect([vars.cluster_timeout_factor, children.agent.hosts['agent-1'].ansible_timeout]).toEqual([5, 120])
    expect(renderInventory('/lab', withHosts({ nodes: 2, vm: 'kvm' }))).not.toContain('timeout')
  })

  it('skips existing hosts', () => {
    const names = hostsToMake('/lab', withHosts({ nodes: 4 }), { nodes: 5, busybox: 1 }, IMAGES).map(
      ({ name }) => name,
    )
    expect(names).toEqual(['agent-2', 'box-1'])
  })

  it('prepares hosts for a real kubelet only if real k3s is requested', () => {
    const state = { ...EMPTY, k3s: { versions: ['v1.34.8+k3s1'] } }
    const hosts = hostsToMake('/lab', state, { nodes: 1, busybox: 1 }, IMAGES)
    expect(hosts.map(({ kubelet }) => kubelet)).toEqual([true, undefined])
    expect(withHosts({ nodes: 1 }).hosts[0]).not.toHaveProperty('kubelet')
  })

  it("names machines so that their network links fit the kernel's 15 characters", () => {
    for (const { machine } of withHosts({ nodes: 39 + 149, servers: 39, busybox: 50 }).hosts) {
      expect(`vb-${machine}`.length).toBeLessThanOrEqual(15)
    }
  })
})

describe('labNames', () => {
  it('are deterministic and differ between directories', () => {
    expect(labNames('/a')).toEqual(labNames('/a'))
    expect(labNames('/a').bridge).not.toBe(labNames('/b').bridge)
    expect(labNames('/a').bridge).toMatch(/^tsl[0-9a-f]{4}$/)
    expect(labNames('/a').mac).toMatch(/^02(:[0-9a-f]{2}){5}$/)
  })
})

describe('labDir', () => {
  afterEach(() => vi.unstubAllEnvs())

  it('resolves symlinks, even if the directory does not exist yet', () => {
    const base = mkdtempSync(join(tmpdir(), 'tsplay-paths-'))
    symlinkSync(base, `${base}-link`)
    vi.stubEnv('TSPLAY_LAB_DIR', `${base}-link/not/yet`)
    expect(labDir()).toBe(join(realpathSync(base), 'not/yet'))
    for (const path of [`${base}-link`, base]) rmSync(path, { recursive: true })
  })

  it('rejects a path that is invalid in mount options', () => {
    vi.stubEnv('TSPLAY_LAB_DIR', '/tmp/a,b')
    expect(labDir).toThrow('the lab cannot live in /tmp/a,b: set TSPLAY_LAB_DIR')
  })
})

describe('renderInventory', () => {
  it('uses the inventory layout of k3s-ansible', () => {
    const inventory = parse(renderInventory('/lab', withHosts({ nodes: 2 })))
    expect(inventory).toEqual({
      k3s_cluster: {
        children: {
          server: { hosts: { 'server-1': { ansible_host: '10.213.7.11' } } },
          agent: { hosts: { 'agent-1': { ansible_host: '10.213.7.51' } } },
        },
        vars: {
          ansible_user: 'debian',
          ansible_port: 22,
          ansible_become: true,
          ansible_ssh_private_key_file: '/lab/id_ed25519',
          ansible_ssh_common_args: '-o UserKnownHostsFile=/lab/known_hosts',
          k3s_version: 'v1.33.10+k3s1',
          airgap_dir: '/lab/k3s/v1.33.10+k3s1',
          cluster_context: 'tsplay-lab',
          cluster_network_check: false,
        },
      },
    })
  })

  it('selects the oldest real k3s release, and sets airgap_dir only for local releases', () => {
    const [versions, folder] = [['v1.34.8+k3s1', 'v1.35.5+k3s1'], '/releases']
    const varsOf = (k3s: LabState['k3s'], cgroupV1 = false) =>
      parse(renderInventory('/lab', { ...withHosts({ nodes: 1 }), k3s }, cgroupV1)).k3s_cluster.vars
    expect(varsOf({ versions, folder })).toMatchObject({
      k3s_version: 'v1.34.8+k3s1',
      airgap_dir: '/lab/k3s/v1.34.8+k3s1',
    })
    expect(varsOf({ versions })).not.toHaveProperty('airgap_dir')
    expect(varsOf({ versions })).not.toHaveProperty('server_config_yaml')
    expect(varsOf({ versions }, true).server_config_yaml).toBe('kubelet-arg: [fail-cgroupv1=false]\n')
  })

  it('puts busybox hosts in a separate group that logs in as root', () => {
    const inventory = parse(renderInventory('/lab', withHosts({ nodes: 1, busybox: 1 })))
    expect(inventory.k3s_cluster.children.agent.hosts).toEqual({})
    expect(inventory.busybox.hosts).toEqual({ 'box-1': { ansible_host: '10.213.7.201' } })
    expect(inventory.busybox.vars.ansible_user).toBe('root')
  })
})

describe('refuseOtherDistribution', () => {
  const labs = {
    'stand-ins': withHosts({ nodes: 1 }),
    kubeadm: { ...EMPTY, kubeadm: {} },
    k3s: { ...EMPTY, k3s: { versions: ['v1.34.1+k3s1'] } },
  }

  it.each([
    ['stand-ins', { k3s: '/srv/k3s' }],
    ['stand-ins', { kubeadm: true }],
    ['kubeadm', { k3s: '/srv/k3s' }],
    ['kubeadm', { k3s: 'stand-in' }],
    ['k3s', { kubeadm: true }],
    ['k3s', { k3s: 'stand-in' }],
  ] as const)('refuses a lab of %s with %j', (name, options) => {
    expect(() => refuseOtherDistribution(labs[name], options)).toThrow('npm run lab -- down')
  })

  it.each([
    ['stand-ins', {}],
    ['stand-ins', { k3s: 'stand-in' }],
    ['kubeadm', {}],
    ['kubeadm', { kubeadm: true, k3s: '/srv/k3s' }],
    ['k3s', { k3s: '' }],
    ['k3s', { k3s: 'v1.34.2+k3s1' }],
  ] as const)('accepts a lab of %s with %j', (name, options) => {
    expect(() => refuseOtherDistribution(labs[name], options)).not.toThrow()
  })
})
