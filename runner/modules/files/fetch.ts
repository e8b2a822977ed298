import { basename, dirname, join, resolve } from 'node:path'
import { z } from 'zod'
import { createReadStream } from '../../disk.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, defineModule, ModuleFailure, type ResultFields } from '../kit/module.js'
import { bool, localPath, path } from '../kit/schema.js'
import { type FetchSpec, fetchFile, sumOf } from './lib/bring.js'
import { type FileProbeResult, probeFile } from './lib/probe.js'
import { ansibleChecksum, ansibleSums, checksumAlgorithm } from './lib/reported-sums.js'

const args = z.strictObject({
  src: path.describe('File on the host.'),
  dest: localPath.describe(
    'Directory on the controller. The file is saved as `DEST/HOST/SRC`. With `flat`, the path of the file itself, or ' +
      'of its directory if it ends in a slash. Relative paths start in the current directory; in playbooks ' +
      'with Jinja, in the directory of the playbook.',
  ),
  flat: bool.default(false),
  fail_on_missing: bool.default(true).describe('Fail if the file does not exist, or is a directory.'),
  checksum_algorithm: checksumAlgorithm,
  validate_checksum: bool
    .default(true)
    .describe('Accepted for compatibility: transfers are always verified.'),
})

type Args = z.output<typeof args>

interface State {
  readonly probed: FileProbeResult
  /** The destination path on the controller. */
  readonly target: string
  /** The directory that the destination must stay inside. */
  readonly root: string
  /** The hex SHA-256 of the controller's copy, or undefined if there is none. */
  readonly localSha256: string | undefined
  readonly sums: ResultFields
}

/** Copies a file from the host to the controller. */
export const fetch = defineModule({
  name: 'fetch',
  doc: {
    summary: 'Copy a file from the host to the controller',
    description:
      'The file is saved with mode 0600, after its SHA-256 was verified. In Jinja, a new file follows the umask, and an ' +
      'existing one keeps its mode. There is no size limit. Nothing is written outside `dest`.',
    examples: [
      '- name: Fetch the kubeconfig\n  fetch: { src: /etc/rancher/k3s/k3s.yaml, dest: kubeconfig.yaml, flat: true }',
    ],
  },
  args,
  ansibleDefaults: ansibleChecksum,
  prepare: async (args, { outputDirectory }) =>
    outputDirectory === undefined || /^(?:\/|~\/)/.test(args.dest)
      ? args
      : { ...args, dest: `${outputDirectory}/${args.dest}` },
  async probe(host, args: Args): Promise<State> {
    const { root, target } = resolveDestination(args, host.name)
    const probed = await probeFile(host, { path: args.src, follow: true })
    const localSha256 = await sumOf(target)
    return {
      probed: probed,
      root,
      target,
      localSha256,
      sums: localSha256 === undefined ? {} : await sumsOf(args, target, localSha256),
    }
  },
  diff(args, { probed, target, root, localSha256 }): Change<FetchSpec> | undefined {
    const { file } = probed
    if (file.kind === 'absent') {
      if (!args.fail_on_missing) return undefined
      return {
        summary: [`fetch ${probed.path}`],
        requires: [`file:${probed.path}`],
        data: { target, root, sha256: '', size: 0 },
      }
    }
    if (file.kind === 'directory' && !args.fail_on_missing) return undefined
    if (file.kind !== 'file') throw new ModuleFailure(`${probed.path} is a ${file.kind}, not a file`)
    if (file.sha256 === localSha256) return undefined
    return {
      summary: [`fetch ${probed.path} to ${target}`],
      differences: [
        {
          subject: target,
          before: localSha256 === undefined ? '' : `sha256 ${localSha256}\n`,
          after: `${file.size} bytes, sha256 ${file.sha256}\n`,
        },
      ],
      data: { target, root, sha256: file.sha256!, size: file.size },
    }
  },
  async apply(host, args, { data }) {
    if (data.sha256 === '') throw new ModuleFailure(`${args.src} does not exist`)
    await fetchFile(host, args.src, data, !isAnsibleTask(args))
    const sums = await sumsOf(args, data.target, data.sha256!)
    return { dest: data.target, ...sums, remote_checksum: sums.checksum }
  },
  result: (args, { target, probed, sums }) => ({
    src: args.src,
    dest: target,
    ...sums,
    ...(probed.file.kind === 'directory' ? { msg: 'it is a directory on the host' } : {}),
    ...(probed.file.kind === 'absent' ? { msg: 'the file is not on the host' } : {}),
  }),
})

const sumsOf = async (args: Args, target: string, sha256: string): Promise<ResultFields> =>
  args.checksum_algorithm === 'sha256' ? { checksum: sha256 } : ansibleSums(createReadStream(target))

/** Resolves the destination. @throws ModuleFailure if `src` or the host name would escape `dest` */
function resolveDestination({ dest, src, flat }: Args, host: string): { root: string; target: string } {
  const parts = src.replace(/^~/, '').split('/')
  if (parts.includes('..')) throw new ModuleFailure(`src must not contain '..': ${src}`)
  const expanded = dest.startsWith('~/') ? join(process.env.HOME ?? '/', dest.slice(2)) : dest
  if (flat) {
    const target = dest.endsWith('/') ? resolve(expanded, basename(src)) : resolve(expanded)
    return { root: dirname(target), target }
  }
  if (host === '' || host === '.' || host === '..' || /[/\\\0]/.test(host))
    throw new ModuleFailure(
      `the name of the host cannot be used as the name of a directory: ${JSON.stringify(host)}`,
    )
  const root = resolve(expanded)
  return { root, target: join(root, host, ...parts) }
}
