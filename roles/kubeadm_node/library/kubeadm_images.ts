import { defineModule, z } from 'tsplay'
import { copy, HostError, mustRun, path, shellScript, text } from 'tsplay/kit'

const args = z.strictObject({
  runtime: z.enum(['containerd', 'docker', 'crio']).describe('The container runtime.'),
  directory: path.describe('Directory on the host for the archives and their markers.'),
  images: z
    .array(z.strictObject({ name: text, src: path, record: text }))
    .describe(
      'The archives: their `name`, their path on the controller in `src`, and the name of the marker in `record`.',
    ),
})

type Args = z.output<typeof args> & {
  /** The arguments of `copy` for each image. Added by `prepare`. */
  readonly copies?: readonly z.output<typeof copy.args>[]
}

const importImage = shellScript(
  'import-image',
  'apply',
  ['runtime', 'directory', 'name', 'record'],
  `cd "$directory" || exit 1
case $runtime in
  containerd) ctr --namespace k8s.io images import "./$name" ;;
  docker) docker load --input "./$name" ;;
  crio)
    command -v podman >/dev/null || { echo 'CRI-O cannot import images by itself: add podman to node_prep_packages' >&2; exit 1; }
    podman load --input "./$name"
    ;;
esac || exit
rm -f -- "$name" "$name"-* && : >"./$record"`,
)

/** Waits for both, so that neither outlives the task. */
async function both(...steps: readonly unknown[]): Promise<void> {
  for (const step of await Promise.allSettled(steps)) if (step.status === 'rejected') throw step.reason
}

export const kubeadmImages = defineModule({
  name: 'kubeadm_images',
  doc: {
    summary: 'Copy image archives to the host, and import them into its container runtime',
    description:
      'Imports one archive while it copies the next, and then replaces it with an empty marker file.',
    examples: [
      '- kubeadm_images:\n    runtime: containerd\n    directory: /opt/images\n    images: [{ name: etcd.tar, src: /srv/etcd.tar, record: etcd.tar-1 }]',
    ],
  },
  args: args as z.ZodType<Args>,
  async prepare(given: Args, controller): Promise<Args> {
    const copies = given.images.map(({ src, name }) =>
      copy.prepare!(copy.args.parse({ src, dest: `${given.directory}/${name}`, mode: '0600' }), controller),
    )
    return { ...given, copies: await Promise.all(copies) }
  },
  probe: (host, { copies }) => Promise.all(copies!.map((each) => copy.probe(host, each))),
  diff({ images, copies }, states) {
    if (images.length === 0) return undefined
    const changes = copies!.map((each, at) => copy.diff(each, states[at]!))
    return {
      summary: images.map(({ name }) => `import ${name}`),
      requires: changes.flatMap((change) => change?.requires ?? []),
      data: changes,
    }
  },
  async apply(host, { runtime, directory, images, copies }, { data: changes }) {
    const send = (at: number) => changes[at] && copy.apply(host, copies![at]!, changes[at])
    await send(0)
    for (const [at, { name, record }] of images.entries()) {
      if (host.isInterrupted?.()) throw new HostError('aborted', 'interrupted')
      await both(
        mustRun(host, importImage({ runtime, directory, name, record }), `import ${name}`),
        send(at + 1),
      )
    }
    return {}
  },
})
