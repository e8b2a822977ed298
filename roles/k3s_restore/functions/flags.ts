import { pure } from 'tsplay'
import { joinWords } from 'tsplay/kit'
import { endpointOf } from 'tsplay/roles/lib/cluster/address.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { isMasked } from 'tsplay/roles/lib/ownership/k3s/secrets.js'
import { listOf } from 'tsplay/roles/lib/ownership/k3s/settings.js'

/** Returns the k3s arguments for the etcd reset. If another installer set up the node, they are read from its service. */
export const k3sResetArgs = pure(({ managed, flags }: Installation, given: string): string =>
  managed
    ? given
    : joinWords(
        Object.entries(flags)
          .filter(([name]) => name !== 'server')
          .flatMap(([name, value]) =>
            listOf(value).flatMap((item) => (isMasked(item) ? [] : [`--${name}=${item}`])),
          ),
      ),
)

/** Returns an error if the service's --server flag points to another server, because the flag would override the rejoin drop-in. */
export const k3sRejoinProblem = pure(
  (input: {
    facts: { k3s: Installation }
    inventory_hostname: string
    k3s_restore_server: string
    kube_server_names: Readonly<Record<string, readonly string[]>>
  }): Text => {
    const { inventory_hostname: name, k3s_restore_server: restored } = input
    const url = input.facts.k3s.flags.server
    const host = endpointOf(String(url))?.host
    if (host === undefined || name === restored || input.kube_server_names[restored]!.includes(host))
      return null
    return `the service of ${name} has --server ${url}, but must join ${restored} after the restore: remove that flag from its unit, and run systemctl daemon-reload. Nothing was changed`
  },
)

/** Returns the [file, pattern, replacement] edits that change `secrets-encryption` in YAML files and on command lines. */
export const k3sEncryptionEdits = pure((files: readonly string[], isOn: boolean): string[][] =>
  files.flatMap((file) => [
    [file, `^["']?secrets-encryption["']?[ \\t]*:.*$`, `secrets-encryption: ${isOn}`],
    [file, '--secrets-encryption(=\\w+)?(?![\\w=-])', `--secrets-encryption=${isOn}`],
  ]),
)
