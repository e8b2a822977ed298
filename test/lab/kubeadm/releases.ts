import { copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { LabError } from '../errors.js'
import { ensureImage, hashOf, systemdImage } from '../image.js'
import { run, runOrThrow } from '../run.js'
import { arch, baseLayer, programLayer, repository, sha256Of, writeImage } from './images.js'

/** The release to install, and the release to upgrade to. */
export const kubeadmReleases = ['v1.33.4', 'v1.34.3'] as const

/** The version of Debian's etcd. conda-forge has no etcd version that kubeadm supports. */
export const etcdTag = '3.5.16-0'

type Logger = (line: string) => void
const longTimeout = { timeoutMs: 900_000 }

/** `kubeadm upgrade` runs this image with `-v` and waits for it to exit. */
const pause = '#!/bin/sh\n[ "$1" != -v ] || exit 0\nexec sleep 2147483647\n'

/** conda-forge's CoreDNS is older than kubeadm's Corefile, and must not forward queries out of the lab. */
const corednsWrapper = `#!/bin/sh
sed -e '/disable /d' -e '/^ *loop$/d' -e '/forward .*{/,/}/d' /etc/coredns/Corefile >/dev/shm/Corefile
exec coredns -conf /dev/shm/Corefile
`

/** Returns the available source of Kubernetes binaries, or undefined if there is none. */
export async function kubeadmSource(): Promise<'download' | 'conda-forge' | undefined> {
  const url = `https://dl.k8s.io/release/${kubeadmReleases[0]}/bin/linux/${arch}/kubeadm.sha256`
  if ((await run('micromamba', ['--version'])).code === 0) return 'conda-forge'
  return (await run('curl', ['-fsSL', '--max-time', '4', url])).code === 0 ? 'download' : undefined
}

const noKubeadm =
  'a kubeadm lab needs micromamba, which installs Kubernetes from conda-forge, or access to dl.k8s.io and registry.k8s.io'

/** Unpacks etcd from the Debian release of the hosts, and returns the directory of its programs. */
async function fetchEtcd(work: string, debian: string): Promise<string> {
  mkdirSync(join(work, 'apt/lists/partial'), { recursive: true })
  const options = Object.entries({
    'Dir::State': join(work, 'apt'),
    'Dir::State::status': '/dev/null',
    'Dir::Cache': join(work, 'apt'),
    'Dir::Etc::sourcelist': join(debian, 'etc/apt/sources.list'),
    'Dir::Etc::sourceparts': '/dev/null',
    'Dir::Etc::trustedparts': join(debian, 'etc/apt/trusted.gpg.d'),
    'Acquire::Languages': 'none',
    'APT::Sandbox::User': 'root',
  }).flatMap(([name, value]) => ['-o', `${name}=${value}`])
  await runOrThrow('apt-get', [...options, 'update', '-qq'], longTimeout)
  await runOrThrow('apt-get', [...options, 'download', '-qq', 'etcd-server', 'etcd-client'], {
    ...longTimeout,
    cwd: work,
  })
  for (const file of readdirSync(work).filter((name) => name.endsWith('.deb')))
    await runOrThrow('dpkg-deb', ['-x', file, 'etcd'], { cwd: work })
  return join(work, 'etcd/usr/bin')
}

async function assemble(root: string, release: string, debian: string): Promise<void> {
  const [work, target] = [join(root, 'work'), join(root, release, arch)]
  for (const dir of [work, target]) mkdirSync(dir, { recursive: true })
  const packages = ['server', 'client'].map((name) => `kubernetes-${name}=${release.slice(1)}`)
  const conda = [
    '--yes',
    '--quiet',
    '--prefix',
    join(work, 'conda'),
    '--override-channels',
    '--channel',
    'conda-forge',
  ]
  const [etcd, base] = await Promise.all([
    fetchEtcd(work, debian),
    baseLayer(work, debian),
    runOrThrow('micromamba', ['create', ...conda, ...packages, 'coredns=1.8.4'], longTimeout),
  ])
  const bin = (name: string) => join(work, 'conda/bin', name)
  for (const name of ['kubeadm', 'kubelet', 'kubectl']) {
    copyFileSync(bin(name), join(target, name))
    writeFileSync(join(target, `${name}.sha256`), sha256Of(bin(name)))
  }
  // The first program is the entry point.
  const programs: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    etcd: { etcd: join(etcd, 'etcd'), etcdctl: join(etcd, 'etcdctl') },
    coredns: { 'lab-coredns': corednsWrapper, coredns: bin('coredns') },
    pause: { pause },
    busybox: { pause },
  }
  const listed = await runOrThrow(bin('kubeadm'), [
    'config',
    'images',
    'list',
    `--kubernetes-version=${release}`,
    `--image-repository=${repository}`,
  ])
  const names = listed
    .trim()
    .replaceAll(`${repository}/`, '')
    .replace(/^etcd:.*/m, `etcd:${etcdTag}`)
    .split('\n')
  for (const tagged of [...names, 'busybox:lab']) {
    const name = tagged.split(':')[0]!
    const imagePrograms = programs[name] ?? { [name]: bin(name) }
    const layers = [base, await programLayer(work, imagePrograms)]
    await writeImage(join(target, `${name}.tar`), tagged, layers, Object.keys(imagePrograms)[0]!)
  }
  rmSync(work, { recursive: true })
}

/** Builds and caches the `airgap_dir` of a release: the conda-forge binaries, and container images built from them. */
export async function kubeadmFolder(release: string, log: Logger): Promise<string> {
  if ((await kubeadmSource()) !== 'conda-forge') throw new LabError(noKubeadm)
  const debian = await systemdImage(log, 13)
  return ensureImage(hashOf(['kubeadm', release, debian, pause, corednsWrapper]), (root) => {
    log(`assembling Kubernetes ${release} from conda-forge: once, about a minute`)
    return assemble(root, release, debian)
  })
}
