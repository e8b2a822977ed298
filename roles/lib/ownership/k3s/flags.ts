import type { Settings } from '../../cluster/types.js'

/** Whether a flag can be repeated, making its value a list. */
export const isList = (name: string): boolean =>
  /^(disable|tls-san|(cluster|service)-cidr|cluster-dns|airgap-extra-registry|.*-arg)$/.test(name) ||
  /^node-(label|taint|ip|external-ip|(in|ex)ternal-dns)$/.test(name)

const shortNames: Readonly<Record<string, string>> = {
  c: 'config',
  d: 'data-dir',
  i: 'node-ip',
  l: 'log',
  o: 'write-kubeconfig',
  s: 'server',
  t: 'token',
}

export const longName = (name: string): string => (Object.hasOwn(shortNames, name) ? shortNames[name]! : name)

/**
 * Joins arguments into one line and removes line continuations. Users often write backslash continuations as in a shell or
 * unit file, but k3s would treat a stray backslash as an argument and ignore everything after it.
 */
export const oneLine = (args: string): string =>
  args
    .replace(/\\\r?\n/g, ' ')
    .replace(/(?<=^|\s)\\(?=\s|$)/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

const wordsOf = (args: string): string[] =>
  (oneLine(args).match(/(?:[^\s"']|"[^"]*"|'[^']*')+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  )

/** Converts the arguments of `k3s server` or `k3s agent` to settings. */
export const readFlags = (args: string): Settings => flagsOf(wordsOf(args))

/** Matches the flags that take no word as their value. */
const switchPattern = new RegExp(
  `^(${[
    'disable-.*|cluster-(init|reset)|debug|alsologtostderr|docker|rootless|selinux|with-node-id|kine-tls|enable-pprof',
    'etcd-(disable-snapshots|expose-metrics|snapshot-compress|s3(-insecure|-skip-ssl-verify)?)|flannel-(external-ip|ipv6-masq)',
    'embedded-registry|nonroot-devices|prefer-bundled-bin|protect-kernel-defaults|secrets-encryption|supervisor-metrics',
    'tls-san-security',
  ].join('|')})$`,
)

/** Finds the first word that is neither a flag nor its value, the flag before it, and the later flags that k3s ignores. */
export function strayWord(args: string): { word: string; flag?: string; lost: string[] } | undefined {
  const words = wordsOf(args)
  let flag: string | undefined
  let takesValue = false
  for (const [at, word] of words.entries()) {
    const [, name, value] = /^--?([a-z][a-z0-9-]*)(=)?/i.exec(word) ?? []
    // The service manager or the shell expands variables, redirections and escapes.
    if (name === undefined && !takesValue && /^(\$|\d?>)/.test(word)) return undefined
    if (name === undefined && !takesValue)
      return { word, ...(flag && { flag }), lost: Object.keys(flagsOf(words.slice(at + 1))) }
    flag = name ?? flag
    takesValue = word.endsWith('\\') || (name !== undefined && !value && !switchPattern.test(name))
  }
  return undefined
}

/** Like `readFlags`, for arguments that are already split into words. */
export function flagsOf(words: readonly string[]): Settings {
  const flags = words.flatMap((word, at) => {
    const [, name, given] = /^--?([a-z][a-z0-9-]*)(?:=(.*))?$/s.exec(word) ?? []
    if (name === undefined) return []
    const next = words[at + 1] ?? '-'
    const value = given ?? (/^[->]/.test(next) ? 'true' : next)
    return [{ name: longName(name), value: value === 'true' || (value !== 'false' && value) }]
  })
  const valuesOf = (name: string) => flags.filter((flag) => flag.name === name).map((flag) => flag.value)
  return Object.fromEntries(flags.map(({ name, value }) => [name, isList(name) ? valuesOf(name) : value]))
}
