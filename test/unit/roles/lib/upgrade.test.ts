import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { refusesCgroupV1 } from '../../../../roles/lib/cluster/cgroups.js'
import { downgradeProblems, skewProblems } from '../../../../roles/lib/cluster/version-skew.js'
import { neededKubeletArgs } from '../../../../roles/lib/k3s/upgrade/cgroup-v1.js'
import { type ChangeRequest, checkChange, type NodeChange } from '../../../../roles/lib/k3s/upgrade/check.js'
import { etcdOf, etcdProblem } from '../../../../roles/lib/k3s/upgrade/etcd.js'
import { notesOn } from '../../../../roles/lib/k3s/upgrade/notes.js'
import { rollbackProblem } from '../../../../roles/lib/k3s/upgrade/rollback.js'
import { asMessages } from '../../../support/problems.js'

const node: NodeChange = {
  name: 's1',
  server: true,
  etcd: true,
  agent: true,
  from: 'v1.33.10+k3s1',
  to: 'v1.34.8+k3s1',
  cgroup: 2,
  kubeletArgs: [],
  disabled: [],
}
const check = (changed: Partial<NodeChange>, more: Partial<ChangeRequest> = {}) =>
  checkChange({ node: { ...node, ...changed }, servers: [], encryption: 'none', ...more })

describe('the etcd upgrade path', () => {
  it.each([
    ['v1.32.10+k3s1', '3.5.0'],
    ['v1.32.11+k3s3', '3.5.26'],
    ['v1.33.7+k3s1', '3.5.21'],
    ['v1.33.7+k3s3', '3.5.26'],
    ['v1.33.10+k3s1', '3.5.26'],
    ['v1.33.11+k3s1', '3.6.7'],
    ['v1.34.0+k3s1', '3.6.4'],
    ['v1.36.1+k3s1', '3.6.4'],
    ['v1.36.2+k3s1', '3.6.12'],
    ['v1.37.1+k3s1', '3.7.0'],
  ])('treats %s as having etcd %s', (release, etcd) => {
    expect(etcdOf(release)).toBe(etcd)
  })

  it.each([
    ['v1.33.6+k3s1', 'v1.34.2+k3s1', 'v1.33.10+k3s1'],
    ['v1.33.5+k3s1', 'v1.33.12+k3s1', 'v1.33.10+k3s1'],
    ['v1.32.9+k3s1', 'v1.33.11+k3s1', 'v1.33.10+k3s1'],
    ['v1.36.1+k3s1', 'v1.37.0+k3s1', 'v1.36.4+k3s1'],
  ])('from %s to %s requires an intermediate upgrade to %s', (from, to, intermediate) => {
    expect(etcdProblem(from, to)).toContain(`Upgrade all servers to ${intermediate} first`)
    expect(check({ from, to }).problems.join()).toContain(intermediate)
    expect(etcdProblem(from, intermediate)).toBeUndefined()
    expect(etcdProblem(intermediate, to)).toBeUndefined()
  })

  it.each([
    ['v1.33.7+k3s3', 'v1.34.3+k3s3'],
    ['v1.33.5+k3s1', 'v1.33.10+k3s1'],
    ['v1.34.2+k3s1', 'v1.35.0+k3s1'],
    ['v1.36.2+k3s1', 'v1.37.1+k3s1'],
  ])('allows a direct upgrade from %s to %s', (from, to) => {
    expect(etcdProblem(from, to)).toBeUndefined()
  })

  it('is not checked without etcd, for new nodes, or once the upgrade has begun', () => {
    const old = { from: 'v1.33.6+k3s1', to: 'v1.34.2+k3s1' }
    expect(check({ ...old, etcd: false }).problems).toEqual([])
    expect(check({ ...old, from: null }).problems).toEqual([])
    const done = { name: 's2', from: old.to, to: old.to }
    expect(check(old, { servers: [done] }).problems).toEqual([])
  })
})

describe('release requirements', () => {
  it('include cgroup v2 or a kubelet override from v1.35 on', () => {
    const old = { cgroup: 1, from: 'v1.34.8+k3s1', to: 'v1.35.0+k3s1' } as const
    const [problem = ''] = check(old).problems
    expect(problem).toMatch(/s1: .*systemd\.unified_cgroup_hierarchy=1.*fail-cgroupv1=false.*kubelet-arg/)
    expect(check({ ...old, from: null }).problems).toEqual([problem])
    expect(check({ ...old, kubeletArgs: ['fail-cgroupv1=false'] }).problems).toEqual([])
    expect(check({ ...old, agent: false }).problems).toEqual([])
    expect(check({ ...old, cgroup: 2 }).problems).toEqual([])
    expect(check({ ...old, to: 'v1.34.9+k3s1' }).problems).toEqual([])
  })

  it.each([
    [['fail-cgroupv1=false'], false],
    [['--fail-cgroupv1=0', 'max-pods=200'], false],
    [['fail-cgroupv1=false', 'fail-cgroupv1=true'], true],
    [['fail-cgroupv1'], true],
    [['config=/etc/kubelet.yaml'], false],
    [['config-dir=/etc/kubelet.d', 'fail-cgroupv1=True'], true],
  ])('allow cgroup v1 if the kubelet arguments may override the check: %j', (args, refuses) => {
    expect(refusesCgroupV1('v1.35.5+k3s1', args)).toBe(refuses)
  })

  it('are reported only by the upgrade that introduces them', () => {
    const warningsFor = (from: string | null, to: string, disabled: string[] = []) =>
      notesOn({ ...node, from, to, disabled }).warnings.join()
    expect(warningsFor('v1.37.0+k3s1', 'v1.37.1+k3s1')).toBe('')
    expect(warningsFor('v1.36.4+k3s1', 'v1.37.0+k3s1')).toContain('Gateway API')
    expect(warningsFor('v1.36.1+k3s1', 'v1.37.0+k3s1', ['traefik', 'gateway-api-crd'])).toBe('')
    expect(warningsFor('v1.36.4+k3s1', 'v1.37.0+k3s1', ['traefik'])).toContain('Gateway API')
    expect(warningsFor('v1.36.4+k3s1', 'v1.37.0+k3s1', ['gateway-api-crd'])).toBe('')
    expect(warningsFor(null, 'v1.37.0+k3s1')).toBe('')
  })

  it('include the kubelet flags that the new release has removed', () => {
    const kubeletArgs = ['--pod-infra-container-image=pause', 'max-pods=200']
    const warningsFor = (to: string) => notesOn({ ...node, to, kubeletArgs }).warnings
    expect(warningsFor('v1.34.8+k3s1')).toEqual([])
    expect(warningsFor('v1.35.0+k3s1')).toEqual([expect.stringContaining('with pod-infra-container-image:')])
  })
})

describe('version skew', () => {
  const release = fc
    .tuple(fc.integer({ min: 28, max: 37 }), fc.nat({ max: 12 }))
    .map(([minor, patch]) => `v1.${minor}.${patch}+k3s1`)
  const minor = (version: string) => Number(version.split('.')[1])

  it('allows a skew of one minor version between servers, and agents up to three versions behind', async () => {
    await fc.assert(
      fc.property(release, release, fc.boolean(), (to, others, server) => {
        const minorSkew = minor(others) - minor(to)
        const newer =
          minorSkew < 0 || (minorSkew === 0 && Number(to.split(/[.+]/)[2]) > Number(others.split(/[.+]/)[2]))
        const allowed = server ? Math.abs(minorSkew) <= 1 : !newer && minorSkew <= 3
        const other = { name: 's2', from: others, to: others }
        expect(skewProblems({ name: 'n', from: null, to, server }, [other]).length === 0).toBe(allowed)
      }),
    )
  })

  it('suggests a remedy if a server would skip a minor version or be downgraded', () => {
    const problemOf = (from: string, to: string) =>
      skewProblems({ name: 's1', server: true, from, to }, [])[0]
    expect(asMessages(problemOf('v1.33.10+k3s1', 'v1.35.0+k3s1'))).toContain('Upgrade to v1.34 first')
    expect(
      asMessages(downgradeProblems([{ name: 's1', from: 'v1.34.2+k3s1', to: 'v1.34.1+k3s1' }])[0]),
    ).toContain('restore.yaml')
  })

  it.each([
    ['k3s_version', '+k3s1'],
    ['kubeadm_version', ''],
  ])('refuses an old %s once, and names the newest version that runs', (setting, build) => {
    const to = `v1.33.1${build}`
    const nodes = ['v1.34.2', 'v1.34.10', 'v1.33.1'].map((from, at) => ({
      name: `n${at}`,
      from: from + build,
      to,
    }))
    expect(downgradeProblems(nodes)).toMatchObject([
      {
        cause: expect.stringMatching(/^n0, n1 run /),
        place: { setting, host: 'n0' },
        remedies: [{ lines: [`${setting}: v1.34.10${build}`] }, {}],
      },
    ])
  })
})

it('refuses with-node-id', () => {
  const problemsOf = (nodeId: boolean) =>
    check({ server: true, from: null, to: null }, { place: { running: true, nodeId } }).problems
  expect(problemsOf(false)).toEqual([])
  expect(asMessages(problemsOf(true))).toEqual([expect.stringMatching(/with-node-id.*Use node-name instead/)])
})

describe('rollback to the previous release', () => {
  it.each([
    [true, 'v1.34.8+k3s1', 'v1.34.7+k3s1', true],
    [true, 'v1.34.8+k3s1', 'v1.33.11+k3s1', false],
    [true, 'v1.33.12+k3s1', 'v1.33.10+k3s1', false],
    [false, 'v1.34.8+k3s1', 'v1.33.10+k3s1', true],
  ])('server: %s, from %s to %s, is possible: %s', (server, from, to, possible) => {
    const problem = rollbackProblem(server, from, to)
    expect(problem === undefined).toBe(possible)
    if (!possible) expect(problem).toContain('restore.yaml')
  })
})

describe('the kubelet arguments that an upgrade adds', () => {
  const allowed = { 'kubelet-arg': ['max-pods=9', '--fail-cgroupv1=false'] }
  const node = { cgroup: 1, release: 'v1.35.0+k3s1', actual: {}, given: allowed }

  it('are only those that the release needs', () => {
    expect(neededKubeletArgs(node)).toEqual(['fail-cgroupv1=false'])
  })

  it.each([
    { cgroup: 2 },
    { release: 'v1.34.2+k3s1' },
    { given: {} },
    { given: { 'kubelet-arg': 'config=/etc/kubelet.yaml' } },
    { actual: allowed },
    { actual: { 'kubelet-arg': 'fail-cgroupv1=true' } },
    { actual: { config: '/srv/k3s.yaml' } },
  ])('are none with %j', (change) => {
    expect(neededKubeletArgs({ ...node, ...change })).toEqual([])
  })
})
