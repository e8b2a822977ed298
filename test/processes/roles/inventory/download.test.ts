import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { kubeadmAirgapFiles } from '../../../../roles/kubeadm_node/functions/airgap.js'
import { sha256 } from '../../../../runner/expression/helpers/text.js'
import { expectProblem, readReport } from '../../../real/driver/report.js'
import { startMirror } from '../../../support/mirror.js'
import { runInFolder, temporaryFolder } from '../../../support/playbook.js'

/** Returns files whose content is their name, and their checksum file. */
const published = (folder: string, list: string, ...names: string[]) => ({
  ...Object.fromEntries(names.map((name) => [`${folder}/${name}`, name])),
  [`${folder}/${list}`]: names.map((name) => `${sha256(name)}  ${name}\n`).join(''),
})

async function setUp(files: Record<string, string>, groups = {}) {
  const [dir, mirror] = [temporaryFolder(), await startMirror(temporaryFolder(files))]
  onTestFinished(mirror.close)
  async function download(vars: object, ...args: string[]) {
    const login = {
      ansible_become: true,
      ansible_ssh_common_args: `-o 'ProxyCommand=touch ${dir}/contacted'`,
    }
    const server = { hosts: { s1: { ansible_host: '127.0.0.1' } } }
    const all = { children: { server, ...groups }, vars: { ...login, airgap_dir: 'files', ...vars } }
    writeFileSync(`${dir}/inventory.yaml`, JSON.stringify({ all }))
    const ran = await runInFolder(dir, ['-i', `${dir}/inventory.yaml`, 'download.yaml', ...args], {})
    expect(existsSync(`${dir}/contacted`)).toBe(false)
    return { code: ran.exitCode, text: ran.stdout + ran.stderr }
  }
  return { root: `${dir}/files`, mirror, download }
}

const release = 'v1.34.1+k3s1'
const [amd, arm] = ['k3s-airgap-images-amd64.tar', 'k3s-airgap-images-arm64.tar']
const k3sFiles = {
  ...published(release, 'sha256sum-amd64.txt', 'k3s', amd, `${amd}.zst`),
  ...published(release, 'sha256sum-arm64.txt', 'k3s-arm64', arm),
  'channels.json': JSON.stringify({ data: [{ id: 'stable', latest: release }] }),
}

it('refuses a damaged file of k3s, and then downloads only what is missing or damaged', async () => {
  const { root, mirror, download } = await setUp(k3sFiles)
  const vars = { k3s_version: release, k3s_mirror: mirror.url }
  const run = (...args: string[]) => download(vars, '-e', 'architectures=amd64,arm64', ...args)
  mirror.damaged.add(`${release}/${arm}`)
  const refused = await run('--output=jsonl')
  expect(refused.code).toBe(2)
  expectProblem(readReport(refused.text).problems, ['download', arm, 'checksum mismatch'])
  expect(readdirSync(`${root}/${release}`)).toEqual([
    'k3s',
    `${amd}.zst`,
    'sha256sum-amd64.txt',
    'sha256sum-arm64.txt',
  ])

  mirror.damaged.clear()
  mirror.served.length = 0
  writeFileSync(`${root}/${release}/k3s`, 'k3')
  expect(await run()).toEqual({ code: 0, text: expect.stringContaining('Download k3s-arm64 (6 of 6)') })
  const names = ['k3s', arm, 'k3s-arm64']
  expect(mirror.served.filter((path) => !path.endsWith('.txt'))).toEqual(
    names.map((name) => `${release}/${name}`),
  )
  expect(names.map((name) => readFileSync(`${root}/${release}/${name}`, 'utf8'))).toEqual(names)
})

it('looks up a channel, and writes nothing in check mode', async () => {
  const { root, mirror, download } = await setUp(k3sFiles)
  const vars = {
    k3s_channel: 'stable',
    k3s_channel_url: `${mirror.url}/channels.json`,
    k3s_mirror: mirror.url,
  }
  expect(await download(vars, '--check')).toEqual({
    code: 0,
    text: expect.stringContaining(`create ${root}/${release}/k3s"`),
  })
  expect(existsSync(root)).toBe(false)
})

it.each([
  [{ airgap_dir: null }, 'airgap_dir is not set'],
  [{ k3s_version: null }, 'k3s_version is not set'],
  [{ architectures: 'x86_64' }, "architectures has 'x86_64'"],
])('refuses %j', async (vars, message) => {
  const { mirror, download } = await setUp({})
  expect(await download({ k3s_version: release, k3s_mirror: mirror.url, ...vars })).toEqual({
    code: 2,
    text: expect.stringContaining(message),
  })
})

it('downloads the programs of kubeadm, the manifest, Helm and etcd, and lists the images', async () => {
  const bin = 'v1.34.3/bin/linux/amd64'
  const kubeadm = '#!/bin/sh\necho "images for $4"\n'
  const spec = {
    initContainers: [{ image: 'cni:1' }],
    containers: [{ name: 'kube-flannel', image: 'flannel:1' }],
  }
  const manifest = JSON.stringify({ kind: 'DaemonSet', spec: { template: { spec } } })
  const [helm, etcd] = ['helm-v4.0.0-linux-amd64.tar.gz', 'etcd-v3.6.5-linux-amd64.tar.gz']
  const files = {
    ...{ [`${bin}/kubeadm`]: kubeadm, [`${bin}/kubeadm.sha256`]: sha256(kubeadm) },
    ...published(bin, 'kubelet.sha256', 'kubelet'),
    ...published(bin, 'kubectl.sha256', 'kubectl'),
    ...published('v3.6.5', 'SHA256SUMS', etcd),
    ...{ 'kube-flannel.yml': manifest, [helm]: helm },
  }
  const { root, mirror, download } = await setUp(files, {
    etcd: { hosts: { e1: { ansible_host: '127.0.0.2' } } },
  })
  const vars = {
    ...{ distribution: 'kubeadm', kubeadm_version: 'v1.34.3', kubeadm_mirror: mirror.url },
    ...{ kubeadm_etcd_group: 'etcd', kubeadm_etcd_version: 'v3.6.5', kubeadm_etcd_mirror: mirror.url },
    ...{ kubeadm_helm_version: 'v4.0.0', kubeadm_helm_sha256: sha256(helm), kubeadm_helm_mirror: mirror.url },
    ...{ kubeadm_pod_network: 'flannel', cluster_charts: [{ name: 'shop', repo: mirror.url }] },
  }
  const url = { kubeadm_default_manifests: { flannel: `${mirror.url}/kube-flannel.yml` } }
  const refused = await download(vars, '-e', JSON.stringify(url), '--output=jsonl')
  expectProblem(readReport(refused.text).problems, ['download', 'kube-flannel.yml', sha256(manifest)])
  expect(existsSync(`${root}/kube-flannel.yml`)).toBe(false)

  const source = JSON.stringify({ ...url, kubeadm_manifest_digests: { flannel: sha256(manifest) } })
  const listed = {
    code: 0,
    text: expect.stringMatching(
      /images for --kubernetes-version=v1.34.3.*"cni:1","flannel:1".*kube-network-policies:v/s,
    ),
  }
  expect(await download(vars, '-e', source)).toEqual(listed)
  expect(readdirSync(root)).toEqual(['SHA256SUMS', etcd, helm, 'kube-flannel.yml', 'v1.34.3'])
  expect(readFileSync(`${root}/kube-flannel.yml`, 'utf8')).toBe(manifest)
  const { programs } = kubeadmAirgapFiles({
    ...{ kubeadm_airgap_dir: `${root}/v1.34.3`, facts: { arch: 'amd64' } },
    ...{ kubeadm_node_programs: ['kubelet', 'kubectl'], kube_is_server: true },
  })
  for (const program of programs) expect(sha256(readFileSync(program.src, 'utf8'))).toBe(program.sha256)

  mirror.served.length = 0
  expect(await download(vars, '-e', source)).toEqual(listed)
  expect(mirror.served.filter((path) => !/sha256/i.test(path))).toEqual([])
})
