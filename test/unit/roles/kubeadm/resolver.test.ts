import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { kubeletFiles } from '../../../../roles/lib/kubeadm/documents.js'
import { resolverScript, withResolver } from '../../../../roles/lib/kubeadm/resolver.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { settings } from './given.js'

const resolvedFile = { 'run/systemd/resolve/resolv.conf': '' }
const inherited = { 'var/lib/kubelet/config.yaml': 'resolvConf: /run/systemd/resolve/resolv.conf\n' }
const joined = { state: { joined: 'yes' } }

/** Returns the kubelet's settings for a host with these files, on which `systemctl` confirms the state `service`. */
function kubeletOf({ files = {}, service = 'none', facts = {}, inventory = {} }) {
  const script = `systemctl() { [ "$1" = is-${service} ]; }\n${resolverScript.replace(/(?<!:) \/(run|var|etc)\//g, ' $1/')}`
  const resolver = execFileSync('sh', ['-c', script], {
    cwd: temporaryFolder(files),
    encoding: 'utf8',
  }).trim()
  return withResolver(settings('a1', inventory), {
    ...{ state: {}, foreign: false, resolver: (resolver || null) as never },
    ...facts,
  })
}

it.each([
  ['a new host', {}],
  ['a new host with the file of a disabled systemd-resolved', { files: resolvedFile }],
  ['a new host whose systemd-resolved has never started', { service: 'enabled' }],
  ['a node that lacks the inherited file', { files: inherited, facts: joined }],
])('sets /etc/resolv.conf for %s', (_title, host) => {
  expect(kubeletOf(host)).toEqual({ resolvConf: '/etc/resolv.conf' })
})

it.each([
  ['a new host with systemd-resolved', { files: resolvedFile, service: 'active' }],
  [
    'a node whose systemd-resolved is stopped',
    { files: { ...resolvedFile, ...inherited }, service: 'enabled', facts: joined },
  ],
  ['a working node of an earlier release', { facts: joined }],
  ['a working node of another tool', { facts: { foreign: true } }],
])('sets nothing for %s', (_title, host) => {
  expect(kubeletOf(host)).toEqual({})
})

it('keeps the setting after the join, until the host gets systemd-resolved', () => {
  const kubelet = kubeletOf({})
  const files = Object.fromEntries(
    kubeletFiles(settings('a1', { kubelet })).map(({ dest, content }) => [dest.slice(1), content]),
  )
  expect(kubeletOf({ files, facts: joined })).toEqual(kubelet)
  expect(kubeletOf({ files: { ...files, ...resolvedFile }, service: 'active', facts: joined })).toEqual({})
})

it.each([
  { kubelet: { resolvConf: '' } },
  { kubeletArgs: { 'resolv-conf': '/etc/pods.conf' } },
  { patches: [{ target: 'kubeletconfiguration', patch: { resolvConf: '/etc/pods.conf' } }] },
  {
    patches: [
      { target: 'kubeletconfiguration', type: 'json', patch: [{ op: 'remove', path: '/resolvConf' }] },
    ],
  },
])('does not override %j', (inventory) => {
  expect(kubeletOf({ files: inherited, inventory })).toEqual(inventory.kubelet ?? {})
})
