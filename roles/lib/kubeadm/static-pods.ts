import { fromYaml } from 'tsplay/kit'

const folder = '/etc/kubernetes/manifests'
const components = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

/** Prints BASE64 NAME for the files that the kubelet reads beside those of kubeadm: all whose name starts with no dot. */
export const otherManifestsScript = `for file in ${folder}/*; do
  case \${file##*/} in ${components.map((name) => `${name}.yaml`).join(' | ')}) continue ;; esac
  if [ -f "$file" ] && [ -r "$file" ]; then printf '%s %s\\n' "$(head -c 100000 "$file" | base64 | tr -d '\\n')" "\${file##*/}"; fi
done`

function podOf(text: string): string | undefined {
  try {
    const { kind, metadata } = fromYaml(text) as {
      kind: string
      metadata: { name: string; namespace?: string }
    }
    return kind === 'Pod' ? `${metadata.namespace ?? 'default'}/${metadata.name}` : undefined
  } catch {
    // The kubelet skips such a file too.
    return undefined
  }
}

/** Names the files that define the same static pod, from the output of that script. */
export function manifestConflicts(lines: readonly string[]): string[] {
  const files = new Map(components.map((name) => [`kube-system/${name}`, [`${name}.yaml`]]))
  for (const line of lines) {
    const [encoded = '', name = ''] = line.split(/ (.*)/)
    const pod = podOf(Buffer.from(encoded, 'base64').toString())
    if (pod !== undefined) files.set(pod, [...(files.get(pod) ?? []), name])
  }
  return [...files]
    .filter(([, names]) => names.length > 1)
    .map(
      ([pod, names]) =>
        `${names.join(' and ')} define the same static pod ${pod}, and the kubelet may run either: move the copy out of ${folder}`,
    )
}
