import { execFileSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, beforeEach, vi } from 'vitest'
import { startRepository } from '../../../../real/objects/repository.js'
import { object } from '../../../../real/objects/samples.js'
import { Site } from '../../../../real/objects/site.js'
import {
  type ApiServer,
  goSettings,
  hasKubernetes,
  kubernetesTools,
  startApiServer,
} from '../../../../support/api-server.js'

export let server: ApiServer
export let site: Site
let repository: Awaited<ReturnType<typeof startRepository>>

export const playbook = (...tasks: object[]) =>
  JSON.stringify([{ hosts: 'server', gather_facts: false, tasks }])

/** Runs the role as apply.yaml does on a server of kubeadm. */
export function applyPlaybook(helm: string): string {
  const kubectl = [
    'env',
    `HOME=${server.home}`,
    `KUBECONFIG=${server.env.KUBECONFIG}`,
    join(kubernetesTools, 'server/bin/kubectl'),
  ]
  const vars = {
    kube_applies: true,
    k3s_disabled: [],
    kube_kubectl: kubectl.join(' '),
    k3s_addons_speaker: 'local',
    k3s_addons_helm: {
      kubeconfig: server.env.KUBECONFIG,
      binary_path: resolve(kubernetesTools, helm, 'bin/helm'),
    },
  }
  site.write(
    'status.yaml',
    playbook(
      { kube_failed_charts: { controller: false, kubectl: vars.kube_kubectl }, register: 'found' },
      { debug: { msg: '<%= found.problems %>' } },
    ),
  )
  return playbook(
    { set_fact: vars },
    {
      block: [{ include_role: { name: 'kube_addons', tasks_from: 'objects' } }],
      environment: { HOME: server.home, ...goSettings },
    },
    { import_role: { name: 'kube_plan' } },
  )
}

/** Gives the current test file its own `server` and `site`. */
export function useSite(): void {
  vi.setConfig({ testTimeout: 600_000 })

  beforeAll(async () => {
    if (!hasKubernetes) return
    server = await startApiServer({ controllers: true })
    repository = await startRepository(join(server.home, 'site/repository'), '127.0.0.1')
    const vars = { distribution: 'kubeadm', ansible_connection: 'local', cluster_addons_wait_timeout: 20 }
    const group = { children: { server: { hosts: { local: {} } } }, vars }
    site = new Site({
      ...{
        dir: join(server.home, 'site'),
        isK3s: false,
        repo: repository.url,
        group,
        command: ['apply.yaml'],
      },
      program: resolve(import.meta.dirname, '../../../../../dist/runner/cli.cjs'),
      kubeconfig: async () => server.env.KUBECONFIG!,
      kubectl: async (words, input) =>
        execFileSync('kubectl', words.replaceAll("'", '').split(' '), {
          env: server.env,
          input,
          encoding: 'utf8',
          stdio: 'pipe',
        }),
    })
    await site.create(
      object('v1', 'Node', 'idle', { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
    )
  })

  beforeEach(async ({ skip }) => {
    skip(!hasKubernetes, 'no kube-apiserver: run scripts/setup-kubernetes.sh, which needs micromamba')
    site.write('apply.yaml', applyPlaybook('helm4'))
    await site.forgetAll()
  })

  afterAll(async () => {
    repository?.close()
    await server?.stop()
  })
}
