import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { k3sAwaitsCloudController, k3sDisabling } from '../../../../roles/k3s_upgrade/functions/components.js'
import { compareWithBackup, savedSettings } from '../../../../roles/lib/k3s/restore/settings.js'
import { componentPlan } from '../../../../roles/lib/k3s/upgrade/components/plan.js'
import { disablesFile } from '../../../../roles/lib/ownership/k3s/components.js'
import { temporaryFolder } from '../../../support/playbook.js'

it('matches manifests as k3s does', () => {
  const paths = ['a.yaml', 'a/b.yaml', 'b/a.JSON', 'a-config.yaml', 'a.yaml.skip', 'b/a/c.yaml']
  expect(paths.filter((path) => disablesFile('a', path))).toEqual(paths.slice(0, 3))
})

it('looks only at the controllers that still run', () => {
  const present = { 'disable-kube-proxy': true }
  expect(k3sDisabling(present, present)).toBeNull()
  const next = { ...present, disable: 'a, servicelb', 'disable-network-policy': 'true' }
  expect(k3sDisabling(present, next)?.controllers).toEqual(['servicelb', 'network-policy'])
})

it('needs consent for a loss, and for one that no server can rule out', () => {
  const losing = (...lost: string[]) => ({ component: 'traefik', found: { own: [], lost, users: [] } })
  const unread = { component: 'traefik', found: null }
  expect(componentPlan([losing('Middleware a/b')], false).refusal).toContain('Middleware a/b')
  expect(componentPlan([losing('Middleware a/b')], true)).toMatchObject({
    refusal: null,
    delete: ['Middleware a/b'],
  })
  expect(componentPlan([unread], false).refusal).toContain('no API server is reachable')
  expect(componentPlan([unread, losing(), { component: 'coredns', found: null }], false).refusal).toBeNull()
})

it('compares a server with the files and flags in a backup, without secrets', () => {
  const dir = temporaryFolder({
    'etc/rancher/k3s/config.yaml': 'disable: [runtimes]\ntoken: old\netcd-s3-secret-key: hidden',
    'etc/rancher/k3s/config.yaml.d/a.yaml': 'disable+: [coredns]',
    'etc/rancher/k3s/config.yaml.d/b.yaml.bak': 'disable+: [traefik]',
    'etc/systemd/system/k3s.service': 'ExecStart=/usr/local/bin/k3s server --disable servicelb\n',
  })
  const saved = savedSettings(execFileSync('tar', ['-C', dir, '-c', 'etc']))!
  expect(compareWithBackup(saved, { disable: 'coredns,servicelb,traefik', token: 'new' })).toEqual({
    differences: [
      'disable is coredns,servicelb,traefik, but was runtimes, coredns, servicelb',
      'etcd-s3-secret-key is (not set), but was ***',
    ],
    dropped: ['traefik'],
  })
})

it('awaits an external cloud controller only for new nodes', () => {
  const awaits = (usesOwn: boolean, role: string | null) =>
    k3sAwaitsCloudController(usesOwn, {}, ['a'], {
      a: {
        k3s_kubelet: { node_ip: null, external_ip: null, args: ['cloud-provider=external'] },
        facts: { k3s: { role } },
      },
    })
  expect([awaits(false, null), awaits(false, 'agent'), awaits(true, null)]).toEqual([true, false, false])
})
