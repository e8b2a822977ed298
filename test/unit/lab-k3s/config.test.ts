import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { parseArguments } from '../../lab/k3s/src/config/arguments.js'
import { buildConfig } from '../../lab/k3s/src/config/config.js'
import { criticalMismatch, criticalValues, defaultDns } from '../../lab/k3s/src/config/critical.js'
import {
  asArguments,
  configFiles,
  fileArguments,
  mergeDocuments,
  withoutUnknown,
} from '../../lab/k3s/src/config/files.js'
import { agentFlags, serverFlags, snapshotFlags } from '../../lab/k3s/src/config/flags.js'
import type { UsageError } from '../../lab/k3s/src/config/usage.js'

const server = { name: 'server', usage: 'Run management server', flags: serverFlags }
const agent = { name: 'agent', usage: 'Run node agent', flags: agentFlags }
const snapshot = { name: 'etcd-snapshot save', usage: '', flags: snapshotFlags }

function config(documents: Record<string, unknown>[], argv: string[] = [], env: NodeJS.ProcessEnv = {}) {
  return buildConfig(server, asArguments(mergeDocuments(documents)), argv, env)
}

afterEach(() => {
  vi.restoreAllMocks()
})

describe('configuration files', () => {
  it('lets the last file win and appends with key+', () => {
    const merged = config([
      { 'node-name': 'a', 'tls-san': ['x'] },
      { 'node-name': 'b', 'tls-san+': ['y', 'z'] },
    ])
    expect(merged.str('node-name')).toBe('b')
    expect(merged.list('tls-san')).toEqual(['x', 'y', 'z'])
  })

  it('replaces a list if a later file sets it without +', () => {
    expect(config([{ disable: ['traefik'] }, { disable: ['servicelb'] }]).list('disable')).toEqual([
      'servicelb',
    ])
  })

  it('parses a comma-separated string as a list', () => {
    expect(config([{ disable: 'traefik,servicelb' }]).list('disable')).toEqual(['traefik', 'servicelb'])
  })

  it('uses the last value of a duplicate key', async () => {
    const file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'k3s-conf-')), 'config.yaml')
    fs.writeFileSync(file, 'node-name: a\nnode-name: b\n')
    expect(await fileArguments(file)).toEqual(['--node-name=b'])
    fs.rmSync(path.dirname(file), { recursive: true })
  })

  it('reads YAML drop-ins, including hidden ones, in name order after the main file', () => {
    const file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'k3s-conf-')), 'config.yaml')
    fs.mkdirSync(`${file}.d`)
    for (const name of ['20-b.YAML', '10-a.yml', 'note.txt', '.hidden.yaml'])
      fs.writeFileSync(`${file}.d/${name}`, '')
    fs.writeFileSync(file, '')
    expect(configFiles(file).map((name) => path.basename(name))).toEqual([
      'config.yaml',
      '.hidden.yaml',
      '10-a.yml',
      '20-b.YAML',
    ])
    fs.rmSync(path.dirname(file), { recursive: true })
  })
})

describe('unknown configuration keys', () => {
  it('are skipped by etcd-snapshot, each with a warning on stderr', () => {
    const stderrSpy = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const args = ['--token=secret', '--etcd-snapshot-dir=/backup', '--cluster-init=true']
    expect(withoutUnknown(snapshotFlags, args)).toEqual(['--etcd-snapshot-dir=/backup'])
    expect(stderrSpy.mock.calls.map(([line]) => line)).toEqual([
      expect.stringMatching(
        /^time="[^"]+" level=warning msg="Unknown flag --token found in config\.yaml, skipping\\n"\n$/,
      ),
      expect.stringContaining('Unknown flag --cluster-init found in config.yaml, skipping'),
    ])
  })

  it('are fatal for an agent', () => {
    const args = asArguments(mergeDocuments([{ 'cluster-init': true }]))
    expect(() => buildConfig(agent, args, [], {})).toThrow('flag provided but not defined: -cluster-init')
  })
})

describe('precedence', () => {
  it('prefers flags to the file, and the file to the environment', () => {
    const files = [{ token: 'file', server: 'https://file:6443' }]
    const env = { K3S_TOKEN: 'env', K3S_URL: 'https://env:6443', K3S_NODE_NAME: 'from-env' }
    const merged = config(files, ['--token=flag'], env)
    expect([merged.str('token'), merged.str('server'), merged.str('node-name')]).toEqual([
      'flag',
      'https://file:6443',
      'from-env',
    ])
  })

  it('appends list values from flags to those from the file', () => {
    const merged = config([{ 'node-label': ['a=1', 'b=2'] }], ['--node-label', 'c=3', '--node-label=d=4'])
    expect(merged.list('node-label')).toEqual(['a=1', 'b=2', 'c=3', 'd=4'])
  })
})

describe('flags', () => {
  it('rejects an unknown flag with the message and help text of k3s', () => {
    expect(() => parseArguments(agent, ['--foo'])).toThrow('flag provided but not defined: -foo')
    try {
      parseArguments(server, ['--nonsense'])
    } catch (error) {
      expect((error as UsageError).help).toMatch(
        /^NAME:\n {3}k3s server - Run management server[\s\S]*--cluster-init/,
      )
    }
  })

  // The messages match those of urfave/cli v2.27.7 with the flags of k3s.
  it.each([
    [snapshot, ['--etcd-snapshot-dir=/a'], ['--dir=/b'], 'etcd-snapshot-dir dir'],
    [
      snapshot,
      ['--etcd-snapshot-compress=true'],
      ['--snapshot-compress=false'],
      'etcd-snapshot-compress snapshot-compress',
    ],
    [server, ['--token=a'], ['-t', 'b'], 't token'],
  ])('rejects two aliases of the same flag: %#', (command, file, argv, forms) => {
    expect(() => buildConfig(command, file, argv, {})).toThrow(
      `Cannot use two forms of the same flag: ${forms}`,
    )
  })

  it('uses the last value if the same alias is repeated', () => {
    const merged = buildConfig(snapshot, ['--etcd-snapshot-dir=/a'], ['--etcd-snapshot-dir=/b'], {})
    expect(merged.str('dir')).toBe('/b')
  })

  it('parses short and boolean flags, and rejects missing or invalid values', () => {
    const { values } = parseArguments(server, ['-t', 'secret', '--cluster-init', '--disable-etcd=false'])
    expect(values.get('token')).toEqual(['secret'])
    expect(values.get('cluster-init')).toEqual(['true'])
    expect(values.get('disable-etcd')).toEqual(['false'])
    expect(() => parseArguments(server, ['--token'])).toThrow('flag needs an argument: -token')
    expect(() => parseArguments(server, ['--https-listen-port=x'])).toThrow(
      'invalid value "x" for flag -https-listen-port: parse error',
    )
    expect(() => config([{ 'cluster-init': null }])).toThrow(
      'invalid boolean value "" for -cluster-init: parse error',
    )
  })

  it('stops parsing flags at the first positional argument', () => {
    expect(parseArguments(snapshot, ['--name=a', 'one', '--name=b'])).toEqual({
      values: new Map([['name', ['a']]]),
      rest: ['one', '--name=b'],
    })
  })
})

describe('critical values', () => {
  it('ignore settings that may differ between servers', () => {
    const one = criticalValues(config([{ 'node-name': 'a', 'tls-san': ['x'], disable: ['traefik'] }]))
    const other = criticalValues(config([{ 'node-name': 'b', 'agent-token': 'x' }]))
    expect(criticalMismatch(one, other)).toEqual([])
  })

  it.each([
    ['cluster-domain', { 'cluster-domain': 'lab' }],
    ['disable-service-lb', { disable: ['servicelb'] }],
    ['flannel-backend', { 'flannel-backend': 'host-gw' }],
    ['secrets-encryption', { 'secrets-encryption': true }],
    ['embedded-registry', { 'embedded-registry': true }],
    ['supervisor-metrics', { 'supervisor-metrics': true }],
  ])('report %s when it differs', (field, document) => {
    expect(criticalMismatch(criticalValues(config([])), criticalValues(config([document])))).toEqual([field])
  })

  it('report the differing byte of a CIDR, as k3s does', () => {
    const other = criticalValues(config([{ 'cluster-cidr': '10.50.0.0/16' }]))
    expect(criticalMismatch(criticalValues(config([])), other)).toEqual([
      'ClusterIPRanges.slice[0].IP.slice[13]',
      'ClusterIPRange.IP.slice[13]',
    ])
  })

  it('derive cluster-dns from service-cidr', () => {
    expect(defaultDns('10.96.0.0/12')).toBe('10.96.0.10')
    expect(criticalValues(config([{ 'service-cidr': '10.96.0.0/16' }]))['cluster-dns']).toBe('10.96.0.10')
  })
})
