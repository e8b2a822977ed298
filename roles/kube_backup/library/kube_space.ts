import { defineModule, ModuleFailure, z } from 'tsplay'
import { int, joinWords, outputText, path, refusal, shellScript, sumBy } from 'tsplay/kit'
import {
  diskFunction,
  freeSpace,
  parseDisks,
  spaceProblems,
} from 'tsplay/roles/lib/cluster/datastore/disks.js'

const script = shellScript(
  'kube-space',
  'probe',
  ['paths', 'datastore'],
  `${diskFunction}eval "set -- $paths"
for path; do disk "$path"; done
for file in "$datastore"/member/snap/db "$datastore"/etcd/member/snap/db "$datastore"/state.db "$datastore"/state.db-wal; do
  [ ! -f "$file" ] || echo "data $(du -k "$file" | cut -f 1)"
done`,
)

/** For certificates, settings and other small files. */
const marginKib = 16 * 1024

export const kubeSpace = defineModule({
  name: 'kube_space',
  doc: {
    summary: 'Check that a host has space for a backup, a release or a restart',
    description:
      'Adds up the needs of the paths on each file system, and fails if one lacks space or inodes. Changes nothing.',
    examples: ['- kube_space: { datastore: /var/lib/etcd, needs: [{ path: /var/backups, copies: 1 }] }'],
  },
  args: z.strictObject({
    datastore: path.optional().describe('The directory of etcd or SQLite, for `copies`. It need not exist.'),
    needs: z
      .array(z.strictObject({ path, mb: int.default(0), copies: int.default(0) }))
      .describe('What each `path` will get: `mb` MiB, and `copies` of the datastore.'),
  }),
  async probe(host, { datastore = '/dev/null', needs }) {
    const paths = joinWords([...new Set(needs.map((need) => need.path))])
    const output = outputText((await host.query(script({ paths, datastore }))).stdout)
    const dataKib = sumBy([...output.matchAll(/^data (\d+)$/gm)], ([, size]) => Number(size))
    const kib: Record<string, number> = {}
    for (const { path, mb, copies } of needs)
      kib[path] = (kib[path] ?? marginKib) + mb * 1024 + copies * dataKib
    const problems = spaceProblems(parseDisks(output), kib)
    if (problems.length === 0) return {}
    throw new ModuleFailure(refusal(`not enough disk space: ${problems.join('; ')}`, freeSpace)).coded('disk')
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
})
