import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { kubeInstallationIn } from '../../../roles/kube_cluster/functions/installation.js'
import { installerUnit, pem, unitPath } from '../../unit/roles/adoption/installation.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { runOn } from './converge.js'
import { connectWithShell, shellNames } from './shells.js'

const lab = openLab(ourLabDir())

beforeAll(async () => {
  await lab.fresh('server-1')
  const files = {
    [unitPath]: installerUnit('server', ['--config', '/opt/own.yaml']).replace('/usr/local/bin', '/opt/bin'),
    [`${unitPath}.d/more.conf`]: '[Service]\nEnvironmentFile=-/etc/%N.more\r\n',
    '/etc/k3s.more': 'GOGC=50',
    '/opt/own.yaml': 'node-name: one\n',
    '/opt/own.yaml.d/data.YAML': 'data-dir: "/srv/k3s data"\n',
    '/opt/bin/k3s': '#!/bin/sh\necho k3s version v1.34.2+k3s1\n',
    '/srv/k3s data/server/db/state.db': '',
    '/srv/k3s data/server/tls/server-ca.crt': pem('k3s'),
    '/etc/kubernetes/kubelet.conf': '    server: https://192.0.2.1:6443\n    client-key-data: hush\n',
    '/etc/kubernetes/pki/ca.crt': pem('kubeadm'),
  }
  for (const [path, text] of Object.entries(files)) k3sHosts(lab).write('server-1', path, text, 0o700)
})
afterAll(() => lab.fresh('server-1'))

describe.each(shellNames)('under %s', (shell) => {
  test('kube_installation follows custom paths in the unit and the configuration', async () => {
    const host = await connectWithShell(lab, 'server-1', shell)
    const { fields } = await runOn(host, 'kube_installation', {}, false).finally(() => host.close())
    const cluster = { ca: expect.stringMatching(/^[0-9a-f]{64}$/) }
    expect(fields).toMatchObject({
      k3s: {
        installed: 'v1.34.2+k3s1',
        binary: '/opt/bin/k3s',
        settings: { 'node-name': 'one', 'data-dir': '/srv/k3s data' },
        environment: { GOGC: '50' },
        datastore: 'sqlite',
        problem: null,
        cluster,
      },
      kubeadm: { present: true, server: 'https://192.0.2.1:6443', cluster },
      other: null,
    })
    expect(JSON.stringify(fields)).not.toContain('hush')
  })

  test('the facts give the result of kube_installation, unless they lack a group', async () => {
    const host = await connectWithShell(lab, 'server-1', shell)
    onTestFinished(() => host.close())
    const read = async (name: string, args = {}) => (await runOn(host, name, args, false)).fields
    expect(kubeInstallationIn(await read('setup'))).toEqual(await read('kube_installation'))
    for (const group of ['!k3s', '!kube_identity'])
      expect(kubeInstallationIn(await read('setup', { gather_subset: [group] }))).toBeNull()
  })

  test('k3s_user_kubeconfig adds and removes its copy beside the kubeconfig of the user', async () => {
    const files = async () => (await lab.exec('server-1', 'tail -n +1 .kube/* .bashrc')).stdout
    await lab.exec('server-1', 'mkdir -p .kube && echo "# mine" >.kube/config')
    const before = await files()
    const host = await connectWithShell(lab, 'server-1', shell, false)
    onTestFinished(() => host.close())
    const admin = 'apiVersion: v1\nkind: Config\n'
    await runOn(host, 'k3s_user_kubeconfig', { admin }, true)
    expect(await files()).toMatch(/# mine\n[\s\S]*tsplay-k3s.yaml <==\napiVersion/)
    await runOn(host, 'k3s_user_kubeconfig', { admin, state: 'absent' }, true)
    expect(await files()).toBe(before)
  })
})
