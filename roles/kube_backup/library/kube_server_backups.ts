import { defineModule, z } from 'tsplay'
import { bool, joinWords, outputText, shellScript, text } from 'tsplay/kit'
import { readMount } from 'tsplay/roles/lib/backup/disks.js'
import { backupFates, type Entry, type PlaceKind, placeKinds } from 'tsplay/roles/lib/backup/wipe.js'

const script = shellScript(
  'kube-server-backups',
  'probe',
  ['wiped', 'places'],
  `sed 's/^/mount /' /proc/mounts || exit
eval "set -- $wiped"
for each; do
  [ ! -d "$each" ] || printf 'wiped %s\\n' "$(readlink -f -- "$each")"
done
eval "set -- $places"
for each; do
  [ -d "\${each#*:}" ] || continue
  cd -P -- "\${each#*:}" || exit
  for entry in *; do
    [ -e "$entry" ] || continue
    if [ -e "$entry/by-default" ]; then mark=marked; else mark=plain; fi
    printf 'entry %s %s %s %s\\n' "\${each%%:*}" "$mark" "$(stat -c %Y -- "$entry")" "$PWD/$entry"
    [ ! -f "$entry/manifest.json" ] || printf 'manifest %s\\n' "$(tr -d '\\n' <"$entry/manifest.json")"
  done
done`,
)

export const kubeServerBackups = defineModule({
  name: 'kube_server_backups',
  doc: {
    summary: 'List the backups on a server, and what its wipe does with each',
    description: 'Returns `backups`, each with its `path` and its `fate`. Changes nothing.',
    examples: [
      '- kube_server_backups: { host: s1, cluster: null, places: [{ kind: kubeadm, directory: /srv }], wiped: [], has_own_schedule: false }\n  register: found',
    ],
  },
  args: z.strictObject({
    host: text.describe('The name of the server in the inventory.'),
    cluster: z
      .strictObject({
        ca: text.describe('The digest of the CA.'),
        related: z.array(text).describe('The digests of the rest of its chain, and of former CAs.'),
      })
      .nullable()
      .describe('The CA of its cluster.'),
    places: z
      .array(
        z.strictObject({
          kind: z.enum(placeKinds).describe('What writes backups there.'),
          directory: text.describe('The directory on the server.'),
        }),
      )
      .describe('Where it may have backups.'),
    wiped: z.array(text).describe('The directories that the uninstall deletes.'),
    has_own_schedule: bool.describe('Whether the user has set up the snapshots of k3s.'),
  }),
  async probe(host, source) {
    const places = joinWords(source.places.map(({ kind, directory }) => `${kind}:${directory}`))
    const output = outputText((await host.query(script({ wiped: joinWords(source.wiped), places }))).stdout)
    const values = (key: string) =>
      output.split('\n').flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length + 1) : []))
    const entries = [...output.matchAll(/^entry (\w+) (\w+) (\d*) (.+)(?:\nmanifest (.*))?/gm)].map(
      ([, kind, mark, modified, path, manifest = '']): Entry => ({
        ...{ kind: kind as PlaceKind, path: path!, manifest },
        modified: Number(modified),
        isMarked: mark === 'marked',
      }),
    )
    return backupFates(source, { entries, wiped: values('wiped'), mounts: values('mount').map(readMount) })
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, backups) => ({ backups }),
})
