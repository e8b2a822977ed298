import { defineControl, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { runtimeProblems } from 'tsplay/roles/lib/k3s/runtime.js'

export const k3sRuntimeCheckModule = defineControl({
  name: 'k3s_runtime_check',
  doc: {
    summary: 'Check whether a container runtime is compatible with the host and the k3s settings',
    description: 'Returns `problems`, a list of texts. Changes nothing.',
    examples: [
      '- k3s_runtime_check: { runtime: docker, driver: systemd, package_manager: apt }\n  register: checked',
    ],
  },
  args: z.strictObject({
    runtime: z
      .enum(['k3s', 'docker', 'containerd', 'crio'])
      .describe('The container runtime; `k3s` is the one that k3s includes.'),
    asked_driver: text.nullable().default(null).describe('The cgroup driver that the inventory sets.'),
    driver: text.describe('The cgroup driver that the runtime will use.'),
    kubelet_driver: text.nullable().default(null).describe('The value of `cgroup-driver` in `kubelet-arg`.'),
    docker: bool.default(false).describe('Whether k3s is configured to use Docker.'),
    repository: bool.default(false).describe('Whether the inventory sets a package repository.'),
    package_manager: text
      .nullable()
      .default(null)
      .describe('The package manager of the host; null if it has none that tsplay supports.'),
  }),
  readOnly: true,
  run({ asked_driver, kubelet_driver, package_manager, ...rest }) {
    const request = {
      ...rest,
      askedDriver: asked_driver,
      kubeletDriver: kubelet_driver,
      packageManager: package_manager,
    }
    return { fields: { problems: runtimeProblems(request) } }
  },
})
