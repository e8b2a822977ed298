import { describe, expect, it } from 'vitest'
import { settingChanges, settingsAfter } from '../../../../roles/lib/k3s/installation-changes.js'
import { maskSecrets } from '../../../../roles/lib/ownership/k3s/secrets.js'
import {
  configPath,
  dataDir,
  installation,
  installerUnit,
  pem,
  tsplayFiles,
  unitPath,
} from './installation.js'

describe('readInstallation', () => {
  it('reads the release, unit and address of a node', () => {
    const config = `server: "https://[2001:db8::11]:6443"\nnode-ip: '192.0.2.12,2001:db8::12'\nflannel-iface: eth1\n`
    const files = { '/etc/systemd/system/k3s-agent.service': installerUnit('agent'), [configPath]: config }
    expect(installation(files, 'version k3s version v1.34.2+k3s1 (abcdef)')).toMatchObject({
      installed: 'v1.34.2+k3s1',
      role: 'agent',
      unit: 'k3s-agent',
      service: 'active',
      server: 'https://[2001:db8::11]:6443',
      node_ip: '192.0.2.12,2001:db8::12',
      flannel_iface: 'eth1',
      problem: null,
    })
  })

  it('returns null values for a host without k3s', () => {
    const none = { installed: null, role: null, unit: null, service: null, server: null, node_ip: null }
    expect(installation({})).toMatchObject({ ...none, cluster: null, datastore: null, problem: null })
  })

  it('merges environment variables, config files and flags with the precedence of k3s', () => {
    const { settings, environment } = installation({
      [unitPath]: installerUnit('server', [
        '--disable',
        'traefik',
        '--flannel-backend=host-gw',
        '--secrets-encryption',
      ]),
      [`${unitPath}.env`]: `K3S_KUBECONFIG_MODE='644'\nK3S_NODE_NAME=lost\nHTTP_PROXY="http://proxy:3128"\n`,
      [`${unitPath}.d/limit.conf`]: '[Service]\nEnvironment="GOGC=50" TZ=UTC\n',
      '/etc/default/k3s': 'HTTP_PROXY=http://lost\r\nGOMAXPROCS=2\r\n',
      [configPath]:
        'disable: [servicelb]\nflannel-backend: vxlan\nnode-name: one\nkubelet-arg: [a=1]\ntls-san: lost\n',
      [`${configPath}.d/20-b.yml`]: 'kubelet-arg+: c=3\n',
      [`${configPath}.d/10-a.yaml`]: 'kubelet-arg+: [b=2]\ntls-san: [api]\n',
    })
    expect(settings).toEqual({
      disable: ['servicelb', 'traefik'],
      'flannel-backend': 'host-gw',
      'kubelet-arg': ['a=1', 'b=2', 'c=3'],
      'node-name': 'one',
      'secrets-encryption': true,
      'tls-san': ['api'],
      'write-kubeconfig-mode': '644',
    })
    expect(environment).toEqual({ GOGC: '50', TZ: 'UTC', GOMAXPROCS: '2', HTTP_PROXY: 'http://proxy:3128' })
  })

  it('reads the command from a drop-in and expands its variables', () => {
    const found = installation({
      [unitPath]: installerUnit('server', ['--docker']),
      [`${unitPath}.env`]: 'OPTIONS="--disable traefik"\nZONE=a\n',
      [`${unitPath}.d/own.conf`]:
        // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of systemd
        '[Service]\nExecStart=\nExecStart=/opt/k3s server \\\n# why\n $OPTIONS --node-label z=${ZONE}\n',
    })
    expect(found.settings).toEqual({ disable: ['traefik'], 'node-label': ['z=a'] })
    expect(found.kept.flags).toEqual(found.settings)
  })

  it('derives the role from the command and ignores unrelated k3s-* units', () => {
    const backup = {
      '/etc/systemd/system/k3s-backup.service':
        '[Service]\nExecStart=/usr/local/bin/k3s etcd-snapshot save\n',
    }
    expect(installation({ ...backup, [unitPath]: installerUnit('agent') })).toMatchObject({
      role: 'agent',
      unit: 'k3s',
    })
    const customUnit = { '/etc/systemd/system/k3s-edge.service': installerUnit('server') }
    expect(installation({ ...backup, ...customUnit })).toMatchObject({
      role: 'server',
      unit: 'k3s-edge',
      problem: null,
    })
  })

  it('finds the datastore and the CA in the data directory of the service', () => {
    const files = {
      [unitPath]: installerUnit('server', ['-c', '/opt/k3s.yaml']),
      '/opt/k3s.yaml': 'data-dir: /srv/k3s\n',
      [configPath]: 'data-dir: /unused\n',
      '/srv/k3s/server/tls/server-ca.crt': pem('a'),
      [`${dataDir}/server/tls/server-ca.crt`]: pem('b'),
    }
    const extraLines = [
      'data /srv/k3s',
      'exists /srv/k3s/server/db/etcd/member',
      `exists ${dataDir}/server/db/state.db`,
    ]
    expect(installation(files, ...extraLines)).toMatchObject({
      data_dir: '/srv/k3s',
      datastore: 'etcd',
      other_data: [dataDir],
      cluster: installation({ [`${dataDir}/agent/server-ca.crt`]: pem('a') }).cluster,
    })
  })

  it.each([
    [{ [unitPath]: '[Service]\nExecStart=/bin/sh -c "k3s server"\n' }, 'does not start k3s directly'],
    [
      { [unitPath]: installerUnit('server'), [configPath]: 'token: hush\n\t- [' },
      'not a mapping in valid YAML',
    ],
    [{ [unitPath]: installerUnit('server', ['--config', 'https://example.org/a']) }, 'not a file'],
    [{ [unitPath]: installerUnit('server', ['-d', 'relative']) }, 'cannot be located'],
    [
      { [unitPath]: installerUnit('server'), '/etc/systemd/system/k3s-b.service': installerUnit('agent') },
      'both run k3s',
    ],
  ])('reports why the settings cannot be read: %#', (files, problem) => {
    expect(installation(files).problem).toContain(problem)
    expect(JSON.stringify(installation(files))).not.toContain('hush')
  })

  it('treats a node as managed only if tsplay wrote both the unit and config.yaml', () => {
    expect(installation(tsplayFiles('', ' --docker')).managed).toBe(true)
    expect(installation({ ...tsplayFiles(), [unitPath]: installerUnit('server') }).managed).toBe(false)
    expect(installation({ ...tsplayFiles(), [configPath]: 'docker: true\n' }).managed).toBe(false)
  })

  it('omits secrets from the result', () => {
    const found = installation({
      [unitPath]: `${installerUnit('server', ['-t', 'hush', '--datastore-endpoint=mysql://k3s:hush@tcp(db)/k3s'])}ExecStartPre=/bin/login hush\n`,
      [`${unitPath}.env`]: 'K3S_AGENT_TOKEN=hush\nAWS_SECRET_ACCESS_KEY=hush\n',
      [`${unitPath}.d/proxy.conf`]: '[Service]\nEnvironment=https_proxy=http://me:hush@proxy\n',
      [`${configPath}.d/a.yaml`]:
        'kube-apiserver-arg+: [oidc-client-secret=hush]\netcd-s3-secret-key: hush\n',
      '/etc/rancher/k3s/registries.yaml': 'configs: { r: { auth: { password: hush } } }\n',
    })
    expect(Object.keys(found.settings)).toHaveLength(5)
    expect(JSON.stringify(found)).not.toContain('hush')
  })
})

it.each([
  ['secrets-encryption', true],
  ['token-file', '/etc/token'],
  ['K3S_VPN_AUTH_FILE', '/etc/auth'],
  ['datastore-endpoint', 'https://etcd:2379'],
  ['kube-apiserver-arg', 'token-auth-file=/etc/tokens.csv'],
  ['pause-image', 'registry:5000/pause:3.6@sha256:abc'],
  ['HTTP_PROXY', 'http://proxy:3128'],
])('does not treat %s=%s as a secret', (name, value) => {
  expect(maskSecrets({ [name]: value })).toEqual({ [name]: value })
})

describe('settingChanges', () => {
  const changes = (before: object, after: object) =>
    settingChanges(
      { settings: { ...before }, environment: {} },
      { settings: { ...after }, environment: {} },
    ).map(({ name, loses }) => `${name} ${loses ? 'loses' : 'adds'}`)

  it('ignores equivalent notations of a value', () => {
    const flags = {
      disable: ['a,b'],
      'write-kubeconfig-mode': '0644',
      'kubelet-arg': ['--a=0', 'a=1'],
      n: '30',
      token: 'x',
    }
    expect(
      changes(flags, {
        disable: ['b', 'a'],
        'write-kubeconfig-mode': 644,
        'kubelet-arg': 'a=1',
        n: 30,
        token: 'x',
      }),
    ).toEqual([])
  })

  it('distinguishes lost settings from added ones', () => {
    const before = { disable: ['a'], 'kubelet-arg': ['a=1'], docker: true, token: 'x' }
    expect(
      changes(before, { disable: ['a', 'b'], 'kubelet-arg': ['a=1', 'a=2'], token: 'y', selinux: true }),
    ).toEqual(['disable adds', 'kubelet-arg loses', 'docker loses', 'token loses', 'selinux adds'])
  })

  it('includes existing drop-ins unless their unit is renamed', () => {
    const adopted = (name: string) => {
      const unit = `/etc/systemd/system/${name}.service`
      const { kept } = installation({
        [unit]: `${installerUnit('agent', [], name)}Environment=A=dropped\n`,
        [`${unit}.env`]: 'B=replaced\n',
        [`${unit}.d/own.conf`]: '[Service]\nEnvironment=TZ=kept\n',
        [`${configPath}.d/own.yaml`]: 'node-label+: [b=2]\n',
      })
      return settingsAfter({ config: { 'node-label': ['a=1'] }, flags: {}, environment: { D: 'new' } }, kept)
    }
    expect(adopted('k3s-agent')).toEqual({
      settings: { 'node-label': ['a=1', 'b=2'] },
      environment: { TZ: 'kept', D: 'new' },
    })
    expect(adopted('k3s-node').environment).toEqual({ D: 'new' })
  })
})
