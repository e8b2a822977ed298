import { describe, expect, it } from 'vitest'
import { kubeadmRuntimeEnvironment } from '../../../../roles/kubeadm_node/functions/runtime.js'
import { configureContainerd } from '../../../../roles/lib/host/cgroup-driver/containerd-config.js'
import { containerdProblem, containerdWarning } from '../../../../roles/lib/kubeadm/containerd.js'
import {
  containerdRegistries,
  hostsFiles,
  registryProblems,
} from '../../../../roles/lib/kubeadm/registries.js'

const base = { driver: 'systemd', binDir: '/bin', confDir: '/conf', pauseImage: '' }

describe('containerd settings without a version', () => {
  it('are converted if they are the Docker default', () => {
    const config = configureContainerd('#[plugins]\ndisabled_plugins = ["cri"]\n', base)
    expect(config).toMatch(/^version = 2\n#\[plugins\]\ndisabled_plugins = \[\]\n/)
  })

  it.each(['[plugins.cri]\n', 'disabled_plugins = ["cri", "aufs"]\n', 'version = 1\n'])(
    'are rejected: %j',
    (text) => {
      expect(() => configureContainerd(text, base)).toThrow('version 1')
    },
  )
})

describe('registries', () => {
  const settings = {
    mirrors: { 'docker.io': { endpoint: ['https://mirror.example/v2/hub/'] } },
    configs: {
      'mirror.example': { auth: { username: 'u', password: 'p"' }, tls: { ca_file: '/k3s/ca.pem' } },
    },
  }
  const wanted = { ...base, registries: containerdRegistries(settings) }
  const none = { ...base, registries: containerdRegistries({}) }

  it('get a hosts.toml with the copied CA', () => {
    expect(hostsFiles(settings, ['ca.pem'])[0]).toEqual({
      dest: '/etc/containerd/certs.d/docker.io/hosts.toml',
      content: `# Written by tsplay.
[host]
[host."https://mirror.example/v2/hub"]
capabilities = ["pull", "resolve"]
override_path = true
ca = "/etc/kubernetes/tsplay/registries.d/ca.pem"
`,
    })
  })

  it.each(['', 'version = 3\n'])(
    'have their credentials added idempotently and removed again: %j',
    (text) => {
      const config = configureContainerd(text, wanted)
      expect(config).toContain(
        '.registry.configs."mirror.example".auth]\n  username = "u"\n  password = "p\\""\n',
      )
      expect(configureContainerd(config, wanted)).toBe(config)
      expect(configureContainerd(config, base)).toBe(config)
      expect(configureContainerd(config, none)).not.toContain('password')
    },
  )

  it.each(['.mirrors."quay.io"]', ']\nconfig_path = "/srv"'])(
    'already configured on the host are never overwritten: %j',
    (rest) => {
      const config = configureContainerd(
        `version = 2\n[plugins."io.containerd.grpc.v1.cri".registry${rest}\n`,
        base,
      )
      expect(configureContainerd(config, none)).toBe(config)
      expect(() => configureContainerd(config, wanted)).toThrow('its own settings of registries')
    },
  )

  it('are rejected if they have a rewrite or a path as their name', () => {
    expect(registryProblems({ mirrors: { '../a': { rewrite: { a: 'b' } } } })).toHaveLength(2)
  })
})

it('passes the proxy to the runtime, with the cluster addresses in NO_PROXY', () => {
  const cluster = {
    api_endpoint: '10.0.0.10',
    kubeadm_node_ip: '10.0.0.11',
    kube_networks: { pods: ['172.16.0.0/16'], services: ['10.96.0.0/12'], domain: 'cluster.local' },
  }
  const given = {
    kubeadm_download_environment: { https_proxy: 'http://all:1', NO_PROXY: '10.0.0.0/8', K3S_TOKEN: 'x' },
    extra_service_envs: ['CONTAINERD_HTTPS_PROXY=http://images:1'],
  }
  expect(kubeadmRuntimeEnvironment({ ...cluster, ...given })).toBe(
    'HTTPS_PROXY="http://images:1"\nNO_PROXY="10.0.0.0/8,localhost,127.0.0.1,::1,172.16.0.0/16,.svc,.cluster.local"\n',
  )
  expect(kubeadmRuntimeEnvironment({ ...cluster, kubeadm_download_environment: {} })).toBe('')
})

it.each([
  ['1.6.20', 'v1.32.3', '1.6.36'],
  ['1.6.39', 'v1.35.0', '1.7.28'],
  ['1.7.28', 'v1.35.0', undefined],
  ['1.7.28', 'v1.37.0', '2.2.0'],
  ['2.3.0', 'v1.34.3', undefined],
])('for containerd %s with Kubernetes %s, recommends %s', (version, release, advice) => {
  expect(/recommends (\S+)/.exec(containerdWarning(version, release) || '')?.[1]).toBe(advice)
})

it('rejects containerd 1 for Kubernetes v1.38 and later', () => {
  expect(containerdProblem('1.7.28', 'v1.38.0')).toMatch(/install containerd 2/)
  expect([containerdProblem('1.7.28', 'v1.37.0'), containerdProblem('2.2.0', 'v1.38.0')]).toEqual([
    false,
    false,
  ])
})
