import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { kubeadmFromKubespray } from '../../../../roles/kubeadm_cluster/functions/kubespray.js'
import { documentedVariables } from '../../../../runner/library/role-options.js'
import { cluster, findings } from './findings.js'

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8')
const namesOf = (installer: string): string[] =>
  read(`test/recorded/installers/${installer}.txt`).replace(/^#.*/, '').trim().split(/\s+/)
const wordsIn = (texts: readonly string[]) => new Set(texts.join(' ').match(/[\w*]+/g))

it.each(['k3s-ansible', 'techno-tim', 'pyratlabs'])('each variable of %s is used or named', (installer) => {
  const code = ['k3s_cluster/defaults/main', 'k3s_cluster/vars/main/record', 'kube_common/defaults/main']
    .map((file) => read(`roles/${file}.yaml`))
    .join()
  const isUsed = (name: string) =>
    documentedVariables().has(name) || new RegExp(`vars\\.${name}\\b`).test(code)
  const names = namesOf(installer)
  const others = names.filter((name) => !isUsed(name))
  const found = findings(cluster(...others.map((name) => `${name}: other`)), { playbook: 'reset.yaml' })
  const named = wordsIn(found.map((text) => /no effect: ([^(]*)/.exec(text)![1]!))
  expect(names.length).toBeGreaterThan(20)
  expect([...named].sort()).toEqual(others)
})

it('names a variable only if its value asks for something else', () => {
  const check = (state: string) =>
    findings(cluster(`k3s_state: ${state}`, 'k3s_service_wants: []'), { playbook: 'reset.yaml' })
  expect(check('installed')).toEqual([])
  expect(check('stopped')).toEqual([
    expect.stringMatching(/^5 warning: .*: k3s_state \(.*Instead: the commands stop/),
  ])
})

it('does not advise to delete a variable that another one reads', () => {
  const lines = ['apiserver_endpoint: 192.0.2.9', 'extra_server_args: --tls-san {{ apiserver_endpoint }}']
  const [found, ...more] = findings(cluster(...lines))
  expect([found, more]).toEqual([expect.stringContaining('read apiserver_endpoint: keep that'), []])
  expect(found).not.toMatch(/delete/i)
  expect(findings(cluster(...lines, 'tsplay_own_names: [apiserver_endpoint]'))).toEqual([])
})

describe('kubespray', () => {
  const translate = (vars: Record<string, unknown>) =>
    kubeadmFromKubespray({ groups: { kube_control_plane: ['n1'] }, hostvars: { n1: vars } })

  it('has each variable used or named', () => {
    const base = { kube_version: '1.37.1' }
    const outcome = (vars: object) => {
      const { hosts, problems, warnings } = translate({ ...base, ...vars })
      return { effect: JSON.stringify([hosts, problems]), named: wordsIn(warnings) }
    }
    const { effect } = outcome({})
    const samples: Record<string, unknown> = {
      calico_vxlan_mode: 'CrossSubnet',
      loadbalancer_apiserver: { address: '192.0.2.9' },
    }
    const isSilent = (name: string) =>
      [samples[name] ?? ['other'], true].every((value) => {
        const found = outcome({ [name]: value })
        const shown = name.replace(/^(kube_ovn|macvlan)_.*/, '$1_*')
        return found.effect === effect && !found.named.has(shown)
      })
    const names = namesOf('kubespray').filter((name) => !documentedVariables().has(name))
    expect(names.length).toBeGreaterThan(1600)
    expect(names.filter(isSilent)).toEqual([])
  })

  it("names neither the user's own variables nor those of tsplay", () => {
    const ours = [...documentedVariables().keys()].filter((name) => !name.startsWith('containerd_config_'))
    const vars = Object.fromEntries(
      [...ours, 'team', 'backup_enabled', 'system_owner'].map((name) => [name, []]),
    )
    expect(translate({ ...vars, etcd_deployment_type: 'kubeadm' }).warnings).toEqual([])
  })

  it('keeps a volume writable, and uses kubeadm_image_repo', () => {
    const { hosts, warnings } = translate({
      apiserver_extra_volumes: [{ name: 'a', writable: true }, { name: 'b' }, { name: 'c', readOnly: false }],
      kubeadm_image_repo: 'mirror.example',
      kubeadm_download_url: 'https://mirror.example/kubeadm',
    })
    expect(hosts[0]).toMatchObject({ kubeadm_image_repository: 'mirror.example' })
    expect(hosts[0]).toHaveProperty('kubeadm_cluster_config.apiServer.extraVolumes', [
      { name: 'a', readOnly: false },
      { name: 'b', readOnly: true },
      { name: 'c', readOnly: false },
    ])
    expect(warnings.join()).toContain('do not configure the cluster: kubeadm_download_url')
  })
})
