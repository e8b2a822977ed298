import { join, resolve } from 'node:path'
import { ModuleFailure, pure } from 'tsplay'
import { commandText, existsSync, readdirSync, readFileSync, statSync, wrongSetting } from 'tsplay/kit'
import type { Download } from 'tsplay/roles/kube_cluster/interface.js'
import { kubeControllerPath } from 'tsplay/roles/kube_common/functions/paths.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the directory of the release on the controller, or null if `airgap_dir` is not set. */
export const kubeadmAirgapDir = pure(
  (input: { airgap_dir?: Text; inventory_dir?: Text; kubeadm_release: string }) =>
    input.airgap_dir
      ? resolve(kubeControllerPath(input.airgap_dir, input.inventory_dir ?? '.'), input.kubeadm_release)
      : null,
)

const serverImagePattern = /^(etcd|kube-(apiserver|controller-manager|scheduler))\b/

function binaryWithChecksum(dir: string, name: string) {
  const src = join(dir, name)
  const missing = [src, `${src}.sha256`].find((file) => !existsSync(file))
  if (missing)
    throw new ModuleFailure(
      wrongSetting(
        'airgap_dir',
        `airgap_dir lacks ${missing}: run ${commandText('download')} with the architectures of your hosts`,
      ),
    ).coded('release-files')
  const sha256 = /^[0-9a-f]{64}\b/i.exec(readFileSync(`${src}.sha256`, 'utf8').trim())?.[0]
  if (!sha256)
    throw new ModuleFailure(
      wrongSetting('airgap_dir', `${src}.sha256 does not begin with a SHA-256 checksum`),
    ).coded('release-files')
  return { name, src, sha256 }
}

/**
 * Lists the binaries and image archives for a host.
 * `record` is the name of a marker file. It includes the archive's size and mtime, so a changed archive is imported again.
 */
export function kubeadmAirgapFiles(input: {
  kubeadm_airgap_dir: Text
  facts: { arch: string }
  kubeadm_node_programs: readonly string[]
  kube_is_server: boolean
}) {
  if (input.kubeadm_airgap_dir === null) return { programs: [], images: [] }
  const dir = join(input.kubeadm_airgap_dir, input.facts.arch)
  const programs = ['kubeadm', ...input.kubeadm_node_programs].map((name) => binaryWithChecksum(dir, name))
  const images = readdirSync(dir)
    .filter((name) => name.endsWith('.tar') && (input.kube_is_server || !serverImagePattern.test(name)))
    .map((name) => {
      const { size, mtimeMs } = statSync(join(dir, name))
      return { name, src: join(dir, name), record: `${name}-${size}-${Math.floor(mtimeMs / 1000)}` }
    })
  return { programs, images }
}

export const kubeadmHasAirgapRelease = ({ kubeadm_airgap_dir: dir }: { kubeadm_airgap_dir: Text }): boolean =>
  dir === null || existsSync(dir)

export const kubeadmProgramUrl = pure(
  (mirror: string, release: string, arch: string, name: string) =>
    `${mirror}/${release}/bin/linux/${arch}/${name}`,
)

/** Lists the programs and their checksum files for the release's directory in `airgap_dir`. */
export const kubeadmDownloads = pure(
  (mirror: string, release: string, dir: string, architectures: readonly string[]): Download[] =>
    architectures.flatMap((arch) =>
      ['kubeadm', 'kubelet', 'kubectl'].flatMap((name) => {
        const [url, dest] = [kubeadmProgramUrl(mirror, release, arch, name), join(dir, arch, name)]
        return [
          { url: `${url}.sha256`, dest: `${dest}.sha256` },
          { url, dest, sha256: `${url}.sha256`, mode: '0755' },
        ]
      }),
    ),
)
