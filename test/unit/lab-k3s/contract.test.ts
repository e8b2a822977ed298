import { describe, expect, it } from 'vitest'
import { buildConfig } from '../../lab/k3s/src/config/config.js'
import { serverFlags } from '../../lab/k3s/src/config/flags.js'
import { goErrorMessage } from '../../lab/k3s/src/core/goErrors.js'
import { filterByNamespace } from '../../lab/k3s/src/kubectl/apply.js'
import { parseArgs } from '../../lab/k3s/src/kubectl/flags.js'
import { cgroupV1Error } from '../../lab/k3s/src/node/cgroup.js'
import { ruleText } from '../../lab/k3s/src/node/iptables.js'
import { defaultInterface } from '../../lab/k3s/src/node/route.js'
import { bucketOf, bucketProblem } from '../../lab/k3s/src/operations/bucket.js'
import { createZip, extractZip } from '../../lab/k3s/src/operations/zip.js'
import { formatRemaining } from '../../lab/k3s/src/pki/certificateInfo.js'
import { etcdMinor, etcdVersionKey, refuseOlderEtcd } from '../../lab/k3s/src/store/etcdVersion.js'
import { emptyKv } from '../../lab/k3s/src/store/kv.js'

const server = { name: 'server', usage: '', flags: serverFlags }
const config = (...file: string[]) => buildConfig(server, file, [], {})

describe('the kubelet on cgroup v1', () => {
  it.each([
    ['v1.34.2+k3s1', [], false],
    ['v1.35.0+k3s1', [], true],
    ['v1.35.0+k3s1', ['--kubelet-arg=fail-cgroupv1=false'], false],
    ['v1.34.2+k3s1', ['--kubelet-arg=fail-cgroupv1=true'], true],
  ])('%s with %j refuses to start: %s', (release, args, refuses) => {
    expect(cgroupV1Error(config(...args), release, false) !== undefined).toBe(refuses)
    expect(cgroupV1Error(config(...args), release, true)).toBeUndefined()
  })
})

describe('etcd versions', () => {
  it.each([
    ['v1.33.10+k3s1', 5],
    ['v1.33.11+k3s1', 6],
    ['v1.34.0+k3s1', 6],
    ['v1.36.2+k3s1', 6],
    ['v1.37.0+k3s1', 7],
  ])('%s has etcd 3.%i', (release, minor) => {
    expect(etcdMinor(release)).toBe(minor)
  })

  it('an older etcd rejects the data of a newer one', () => {
    const kv = emptyKv()
    kv.data.set(etcdVersionKey, { value: 6, mod: 1, created: 1 })
    expect(() => refuseOlderEtcd(kv, 'v1.34.2+k3s1')).not.toThrow()
    expect(() => refuseOlderEtcd(kv, 'v1.33.6+k3s1')).toThrow('invalid downgrade')
  })
})

describe('packet filter rules', () => {
  const all = { clusterCidr: '10.42.0.0/16', flannel: true, kubeProxy: true, networkPolicy: true }

  it('include three rules that can be identified as k3s rules only by their comment', () => {
    const unprefixedRules = ruleText(all)
      .split('\n')
      .filter((line) => line.startsWith('-') && !/(-[AIj]) (KUBE|FLANNEL)-/.test(line))
    expect(unprefixedRules).toEqual(
      ['INPUT', 'FORWARD', 'OUTPUT'].map((chain) =>
        expect.stringMatching(new RegExp(`^-A ${chain} .*"KUBE-ROUTER rule to explicitly ACCEPT traffic`)),
      ),
    )
  })

  it('omit the rules of disabled components', () => {
    expect(ruleText({ ...all, flannel: false })).not.toContain('FLANNEL')
    expect(ruleText({ ...all, networkPolicy: false })).not.toContain('ROUTER')
    expect(ruleText({ ...all, kubeProxy: false })).not.toContain('KUBE-SERVICES')
  })
})

describe('the S3 bucket', () => {
  it('is read from the configuration unless S3 is disabled', () => {
    const file = ['--etcd-s3=true', '--etcd-s3-bucket=b', '--etcd-s3-endpoint=s3.lab:9000']
    expect(bucketOf(config(...file), 'etcd-s3')).toEqual({ bucket: 'b', endpoint: 's3.lab:9000' })
    expect(bucketOf(config(...file, '--etcd-s3=false'), 'etcd-s3')).toBeUndefined()
  })

  it('is always unreachable', () => {
    expect(bucketProblem({ bucket: 'b', endpoint: 's3.lab:9000' })).toBe(
      'failed to test for existence of bucket b: Get "https://s3.lab:9000/b/": dial tcp: lookup s3.lab: no such host',
    )
  })
})

it('zips and unzips a snapshot', () => {
  const content = Buffer.from('snapshot '.repeat(50))
  expect(extractZip(createZip('on-demand-1', content))).toEqual(content)
  expect(() => extractZip(Buffer.from('no archive at all, only a text that is long enough'))).toThrow('zip:')
})

it.each([
  [364.9, '1 year'],
  [3649, '10 years'],
  [200, '6 months'],
  [20, '2 weeks'],
  [1.5, '1 day'],
])('formats %d days as k3s does: %s', (days, text) => {
  expect(formatRemaining(days * 86_400_000 * 1e6)).toBe(text)
})

it('formats a connection error as Go does', () => {
  const error = Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:6443'), { code: 'ECONNREFUSED' })
  expect(goErrorMessage(error, '127.0.0.1:6443')).toBe('dial tcp 127.0.0.1:6443: connect: connection refused')
})

it('picks the default route with the lowest metric, as ChooseHostInterface does', () => {
  const line = (...cells: string[]): string => `${cells.join('\t')}\n`
  const routes =
    line('Iface', 'Destination', 'Gateway', 'Flags', 'RefCnt', 'Use', 'Metric', 'Mask') +
    line('eth0', '00000000', '0102000A', '0003', '0', '0', '100', '00000000') +
    line('eth1', '00000000', '0101A8C0', '0003', '0', '0', '50', '00000000') +
    line('eth2', '0001A8C0', '00000000', '0001', '0', '0', '0', '00FFFFFF')
  expect(defaultInterface(routes)).toBe('eth1')
  expect(defaultInterface(routes.split('\n')[0] ?? '')).toBeUndefined()
})

it('rejects objects whose namespace conflicts with -n, and keeps the others', () => {
  const config = (name: string, namespace?: string) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  })
  const objects = [config('a'), config('b', 'kube-system')]
  const { accepted, problems } = filterByNamespace(parseArgs(['-n', 'default']), objects)
  expect(accepted.map(({ metadata }) => metadata.name)).toEqual(['a'])
  expect(problems).toEqual([
    'error: the namespace from the provided object "kube-system" does not match the namespace "default". You must pass \'--namespace=kube-system\' to perform this operation.',
  ])
  expect(filterByNamespace(parseArgs([]), objects).problems).toEqual([])
})
