import { spawnSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { runtimeProblems } from '../../../roles/lib/k3s/runtime.js'
import { shells } from '../../support/cases.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { variableFiles } from '../../unit/roles/variables.js'

const roles = fileURLToPath(new URL('../../../roles/', import.meta.url))

const runtimeFiles = [...variableFiles('container_runtime'), `${roles}k3s_cluster/vars/runtime.yaml`]

/** Default values for the variables and task results that the role cgroup_driver reads. */
const driverDefaults = {
  cgroup_docker_file: {},
  cgroup_containerd_file: {},
  container_runtime: 'containerd',
  k3s_binary_path: '/usr/local/bin/k3s',
  k3s_unit: 'k3s',
  k3s_args: '',
  k3s_node_config: {},
  systemd_dir: '/etc/systemd/system',
  kube_cgroup_driver: 'systemd',
  containerd_cni_bin_dir: '/k3s/cni',
  containerd_cni_conf_dir: '/k3s/net.d',
}

/** Evaluates a role variable with the given overrides. */
async function value(
  files: readonly string[],
  name: string,
  given: Record<string, unknown>,
): Promise<unknown> {
  const ran = await play(
    `- hosts: web\n  gather_facts: false\n  vars_files: [${files.join(', ')}]\n  tasks:\n    - debug: { msg: "<%= toJson(${name}) %>" }\n`,
    { args: ['-e', JSON.stringify({ ...driverDefaults, ...given })] },
  )
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  return JSON.parse(ran.messages[0]!.replace(/^h1: /, ''))
}

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
})

describe('the containerd configuration', () => {
  const settings = (text: string, more: Record<string, unknown> = {}) =>
    value(variableFiles('cgroup_driver'), 'cgroup_containerd_wanted', {
      cgroup_containerd_file: { text },
      ...more,
    })

  it('is created if there is none', async () => {
    const generated = (await settings('')) as string
    expect(generated).toBe(`version = 2

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = true

[plugins."io.containerd.grpc.v1.cri".cni]
  conf_dir = "/k3s/net.d"
  bin_dir = "/k3s/cni"
`)
    expect(await settings(generated)).toBe(generated)
  })

  it('is edited to enable the CRI plugin, keeping unrelated lines', async () => {
    const before = `# mine
version = 2
disabled_plugins = ["cri", "aufs"]
imports = ["/etc/containerd/conf.d/*.toml"]
[plugins]
  [plugins."io.containerd.grpc.v1.cri"]
    sandbox_image = "old/pause:1"
    [plugins."io.containerd.grpc.v1.cri".containerd]
      default_runtime_name = "runc"
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
        runtime_type = "io.containerd.runc.v1"
        [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
          BinaryName = "/opt/runc"
          SystemdCgroup = false
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.nvidia.options]
          SystemdCgroup = false
`
    const after = (await settings(before, { cluster_pause_image: 'new/pause:$1' })) as string
    expect(after).toBe(
      before
        .replace('["cri", "aufs"]', '[ "aufs"]')
        .replace('old/pause:1', 'new/pause:$$1')
        .replace('SystemdCgroup = false', 'SystemdCgroup = true') +
        '\n[plugins."io.containerd.grpc.v1.cri".cni]\n  conf_dir = "/k3s/net.d"\n  bin_dir = "/k3s/cni"\n'.replace(
          /^\n/,
          '\n',
        ),
    )
    expect(await settings(after, { cluster_pause_image: 'new/pause:$1' })).toBe(after)
  })

  it.each(["'", '"'])('in version 3 format is edited with %s quotes', async (quote) => {
    const cri = `${quote}io.containerd.cri.v1.runtime${quote}`
    const before = `version = 3
disabled_plugins = [
  ${quote}io.containerd.cri.v1.runtime${quote},
  'io.containerd.snapshotter.v1.zfs'
]
[plugins.${cri}.cni]
  bin_dirs = ['/opt/cni/bin']
[plugins.${cri}.containerd.runtimes.runc]
  runtime_type = 'io.containerd.runc.v2'
  [plugins.${cri}.containerd.runtimes.runc.options]
    SystemdCgroup = false
`
    const after = (await settings(before, { cluster_pause_image: 'p' })) as string
    expect(after).not.toMatch(/disabled_plugins[^\]]*cri\.v1/)
    expect(after).toContain('io.containerd.snapshotter.v1.zfs')
    expect(after).toContain('bin_dirs = ["/k3s/cni"]')
    expect(after).toContain('SystemdCgroup = true')
    expect(after.match(/runtimes\.runc\.options\]/g)).toHaveLength(1)
    expect(after).toContain('[plugins.\'io.containerd.cri.v1.images\'.pinned_images]\n  sandbox = "p"')
    expect(await settings(after, { cluster_pause_image: 'p' })).toBe(after)
  })

  it.each([
    [
      'systemd',
      "[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]\n  SystemdCgroup = true\n",
    ],
    [
      'cgroupfs',
      '[plugins."x".runtimes.nvidia.options]\n  SystemdCgroup = true\n[plugins."x".runtimes.runc.options]\n',
    ],
  ])('is parsed for the cgroup driver %s', async (driver, stdout) => {
    const given = { cgroup_answer: { rc: 0, stdout } }
    expect(await value(variableFiles('cgroup_driver'), 'cgroup_current_driver', given)).toBe(driver)
  })
})

describe('runtime-in-use.sh', () => {
  const unit = (words: string) => ({ service: `[Service]\nExecStart=/usr/local/bin/k3s agent ${words}\n` })
  const installerUnit =
    "[Service]\nExecStart=/usr/local/bin/k3s \\\n    agent \\\n\t'--container-runtime-endpoint' \\\n\t'unix:///a' \\\n"

  it.each<[string, Record<string, string>, string]>([
    ['none if nothing is configured', unit(''), ''],
    [
      'docker in config.yaml',
      { 'etc/config.yaml': 'token: x\ndocker: true\n', ...unit('') },
      'uses docker\n',
    ],
    [
      'a socket in a drop-in that overrides config.yaml',
      {
        'etc/config.yaml': 'container-runtime-endpoint: unix:///a\n',
        'etc/config.yaml.d/b.yaml': 'container-runtime-endpoint: "unix:///b"\n',
      },
      'uses unix:///b\n',
    ],
    ['docker on the command line', unit('--node-ip 10.0.0.1 --docker'), 'uses docker\n'],
    ['a socket on the command line', unit('--container-runtime-endpoint=unix:///a'), 'uses unix:///a\n'],
    ['a socket in the unit written by the k3s installer', { service: installerUnit }, 'uses unix:///a\n'],
    [
      'the cgroup driver of the embedded containerd',
      {
        'data/agent/etc/containerd/config.toml': '[a]\n  SystemdCgroup = true\n[b]\n  SystemdCgroup = true\n',
      },
      'runtime true\n',
    ],
  ])('detects the configured runtime: %s', (_, files, expected) => {
    const dir = temporaryFolder(files)
    const words = [
      `${roles}k3s_cluster/files/runtime-in-use.sh`,
      `${dir}/etc`,
      `${dir}/data`,
      `${dir}/service`,
    ]
    for (const { name, argv, env } of available) {
      const [program = '', ...args] = argv
      const { status, stdout, stderr } = spawnSync(program, [...args, ...words], { encoding: 'utf8', env })
      expect([status, stdout, stderr], name).toEqual([0, expected, ''])
    }
  })
})

it('preserves existing Docker settings', async () => {
  const text = '{"log-driver":"journald","exec-opts":["native.cgroupdriver=cgroupfs","isolation=x"]}'
  const given = { cgroup_docker_file: { text } }
  expect(await value(variableFiles('cgroup_driver'), 'cgroup_docker_wanted', given)).toEqual({
    'log-driver': 'journald',
    'exec-opts': ['isolation=x', 'native.cgroupdriver=systemd'],
  })
})

describe('the embedded containerd', () => {
  const cluster = {
    registries_config_yaml: null,
    container_runtime: 'k3s',
    k3s_release: 'v1.34.2+k3s1',
    k3s_data_dir: '/data',
    k3s_config_dir: '/etc/rancher/k3s',
    k3s_user_config: {},
    k3s_is_first_server: true,
    k3s_nodes: ['h1'],
  }
  const files = async (given: Record<string, unknown>) => {
    const all = { ...cluster, ...given }
    const found = await value(runtimeFiles, 'container_runtime_files', all)
    return Object.fromEntries(
      (found as { dest: string; content: string }[]).map(({ dest, content }) => [dest, content]),
    )
  }

  it.each([
    ['v1.34.2+k3s1', 'config-v3.toml.tmpl'],
    ['v1.32.2+k3s1', 'config-v3.toml.tmpl'],
    ['v1.32.1+k3s1', 'config.toml.tmpl'],
    ['v1.31.6+k3s1', 'config-v3.toml.tmpl'],
    ['v1.31.5+k3s1', 'config.toml.tmpl'],
    ['v1.30.9+k3s1', 'config.toml.tmpl'],
  ])('in %s uses the template %s', async (release, name) => {
    const generated = await files({ k3s_release: release, containerd_config_extra: '[a]\nb = 1' })
    expect(generated).toEqual({
      [`/data/agent/etc/containerd/${name}`]: '# Written by tsplay.\n{{ template "base" . }}\n\n[a]\nb = 1\n',
    })
  })

  it('gets the snapshotter, pause image and default runtime, unless the user config sets them', async () => {
    const given = {
      k3s_snapshotter: 'stargz',
      cluster_pause_image: 'r/pause:3',
      k3s_default_runtime: 'nvidia',
    }
    const dropIn = '/etc/rancher/k3s/config.yaml.d/05-tsplay-runtime.yaml'
    expect((await files(given))[dropIn]).toBe(
      '# Written by tsplay.\nsnapshotter: stargz\ndefault-runtime: nvidia\npause-image: r/pause:3\n',
    )
    const userOverrides = { ...given, k3s_user_config: { snapshotter: 'native', 'pause-image': 'mine' } }
    expect((await files(userOverrides))[dropIn]).toBe('# Written by tsplay.\ndefault-runtime: nvidia\n')
    expect(await files({ ...given, container_runtime: 'docker' })).toEqual({
      [dropIn]: '# Written by tsplay.\npause-image: r/pause:3\n',
    })
  })

  it('gets the NVIDIA RuntimeClass if k3s does not include it', async () => {
    const gpu = { nvidia_runtime: true }
    const path = '/data/server/manifests/tsplay-runtime-class.yaml'
    expect((await files({ ...gpu, k3s_release: 'v1.28.9+k3s1' }))[path]).toContain('handler: nvidia')
    expect(await files({ ...gpu, k3s_release: 'v1.29.0+k3s1' })).toEqual({})
    expect(await files({ ...gpu, k3s_release: 'v1.28.9+k3s1', k3s_is_first_server: false })).toEqual({})
  })

  it('deletes only the files of the role that are no longer needed', async () => {
    const config = '/etc/rancher/k3s'
    const written = [
      `${config}/registries.yaml`,
      `${config}/config.yaml.d/05-tsplay-runtime.yaml`,
      '/data/agent/etc/containerd/config.toml.tmpl',
      '/data/agent/etc/containerd/config-v3.toml.tmpl',
      '/data/server/manifests/tsplay-runtime-class.yaml',
    ]
    const found = [...written, '/data/server/manifests/registries.yaml']
    const unwanted = (given: object) =>
      value(runtimeFiles, 'container_runtime_obsolete_files', {
        ...cluster,
        container_runtime_found: { stdout_lines: found },
        ...given,
      })
    expect(await unwanted({})).toEqual(written)
    const requested = {
      registries_config_yaml: 'mirrors: {}',
      containerd_config_extra: '[a]',
      cluster_pause_image: 'p',
    }
    expect(await unwanted(requested)).toEqual([written[2], written[4]])
  })
})

/** Runs the role in check mode with the given variables. */
const runInCheckMode = (given: Record<string, unknown>) => {
  const dir = temporaryFolder()
  symlinkSync(roles, join(dir, 'roles'))
  const groups = 'server: { hosts: { h1: { ansible_connection: local } } }\nagent: { hosts: {} }\n'
  const playbook = '- hosts: server\n  roles: [container_runtime]\n'
  const args = ['--check', '-e', JSON.stringify(given)]
  return play(playbook, { dir, args, files: { 'inventory.yaml': groups } })
}
const repository = { name: 'r', url: 'https://r.example.com' }

it.each([
  [
    { container_runtime: 'docker', container_runtime_repository: repository, k3s_package_manager: 'apk' },
    'container_runtime_repository works with apt, dnf and yum only, and this host has apk: ' +
      'add the repository yourself, and do not set the variable for this host',
  ],
  [
    { container_runtime: 'crio', extra_server_args: '--docker' },
    'container_runtime is crio, but k3s is configured with docker: choose one of them',
  ],
  [
    { cgroup_driver: 'cgroupfs', extra_server_args: '--kubelet-arg=cgroup-driver=systemd' },
    'kubelet-arg sets cgroup-driver=systemd, but cgroup_driver is cgroupfs: both must be the same',
  ],
])('rejects invalid settings before any change: %j', async (given, message) => {
  const ran = await runInCheckMode(given)
  expect(ran.exitCode, ran.stderr).toBe(2)
  expect(ran.stdout).toContain(message)
  expect(ran.trace.filter((line) => !/: (?:ok|skipped)$/.test(line))).toEqual([
    'Check that the runtime can be installed h1: failed',
  ])
})

it.each(['zypper', 'pacman', 'apk', 'dnf', null])(
  'allows a custom repository only with a supported package manager: %s',
  (packageManager) => {
    const given = {
      askedDriver: null,
      driver: 'systemd',
      kubeletDriver: null,
      docker: false,
      repository: true,
    }
    expect(runtimeProblems({ ...given, runtime: 'docker', packageManager })).toHaveLength(
      packageManager === 'dnf' ? 0 : 1,
    )
    expect(runtimeProblems({ ...given, runtime: 'k3s', packageManager })).toEqual([])
  },
)

it.each([
  [{ 'kubelet-arg': ['v=2', 'cgroup-driver=cgroupfs'] }, 'cgroupfs'],
  [{ 'kubelet-arg': '--cgroup-driver=systemd' }, 'systemd'],
  [{}, null],
])('reads the kubelet cgroup driver from %j', async (k3s_settings, driver) => {
  const found = await value(variableFiles('k3s_cluster'), 'kube_kubelet_driver', {
    k3s_settings,
  })
  expect(found).toBe(driver)
})
