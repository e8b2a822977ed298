import { pure } from 'tsplay'

const keepChoices = ['logs', 'password', 'releases', 'user', 'firewall', 'host']
const extras = [
  ...['settings', 'forwarding', 'boot', 'runtime', 'kubelet', 'linked', 'cni'],
  ...['calico', 'cilium', 'kube-router', 'weave'],
]

/** Returns the unknown values in k3s_reset_keep and k3s_reset_also. */
export const k3sResetUnknown = pure(
  (input: { k3s_reset_keep: readonly string[]; k3s_reset_also: readonly string[] }) => [
    ...input.k3s_reset_keep.filter((word) => !keepChoices.includes(word)),
    ...input.k3s_reset_also.filter((word) => !extras.includes(word)),
  ],
)

/** Returns the names of the k3s services: the two standard ones, and any that other installers created. */
export const k3sResetServices = pure(
  ({ k3s_reset_owned_items: lines }: { k3s_reset_owned_items: readonly string[] }) => {
    const found = lines.flatMap(
      (line) =>
        /^(?:service |files .*\/init\.d\/)([^/]+)$/.exec(line)?.[1] ??
        /^files .*\/([^/]+)\.service$/.exec(line)?.[1] ??
        [],
    )
    return [...new Set(['k3s', 'k3s-agent', ...found])]
  },
)

/** Formats the remaining items grouped by kind: `files: /a, /b; mounts: /c`. */
export const k3sResetRest = pure(
  ({ k3s_reset_leftovers: lines }: { k3s_reset_leftovers: readonly string[] }) => {
    const groups = new Map<string, string[]>()
    for (const line of lines) {
      const kind = line.split(' ')[0]!
      groups.set(kind, [...(groups.get(kind) ?? []), line.slice(kind.length + 1)])
    }
    return [...groups].map(([kind, names]) => `${kind}: ${names.join(', ')}`).join('; ')
  },
)
