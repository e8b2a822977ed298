import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const tasks = fileURLToPath(new URL('../../../roles/k3s_service/tasks/state.yaml', import.meta.url))

it('restarts k3s only for changes to files that it reads at startup', async () => {
  const settings = [
    'etc/config.yaml',
    'etc/config.yaml.d/a.yaml',
    'etc/registries.yaml',
    'units/k3s.service',
    'units/k3s.service.d/a.conf',
    'data/agent/etc/containerd/config-v3.toml.tmpl',
    'data/agent/etc/containerd/config-v3.toml.d/a.toml',
    'data/agent/etc/kubelet.conf.d/a.conf',
  ]
  const others = [
    'etc/k3s.yaml',
    'etc/config.yaml.d/00-tsplay-registration.yaml',
    'data/agent/etc/containerd/config.toml',
    'data/agent/etc/kubelet.conf.d/00-k3s-defaults.conf',
  ]
  const dir = temporaryFolder(Object.fromEntries(['k3s', ...settings, ...others].map((name) => [name, 'a'])))
  const vars = {
    k3s_config_dir: join(dir, 'etc'),
    k3s_data_dir: join(dir, 'data'),
    k3s_binary_path: join(dir, 'k3s'),
    k3s_release_path: join(dir, 'k3s'),
    k3s_service_files: [{ dest: join(dir, 'units/k3s.service'), read: true }],
    systemd_dir: join(dir, 'units'),
    k3s_unit: 'k3s',
    k3s_openrc: true,
  }
  const probeTask = { import_tasks: tasks }
  const show = { debug: { msg: '<%= k3s_state.digest %>' } }
  /** Tasks that change each file in turn and print the resulting digest. */
  const changes = [...settings, ...others].flatMap((name) => [
    { copy: { dest: join(dir, name), content: 'changed' } },
    probeTask,
    show,
  ])
  const playbook = [{ hosts: 'h1', gather_facts: false, vars, tasks: [probeTask, show, ...changes] }]
  const { messages, stderr } = await play(JSON.stringify(playbook))
  expect(messages, stderr).toHaveLength(1 + settings.length + others.length)
  const restarts = messages.slice(1).map((message, at) => message !== messages[at])
  expect([...settings, ...others].filter((_, at) => restarts[at])).toEqual(settings)
})
