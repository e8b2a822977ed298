import { fromYaml, splitShellWords } from 'tsplay/kit'
import type { Settings } from '../cluster/types.js'

export const defaultEtcdDir = '/var/lib/etcd'

/** Shell functions: `emit KEY` prints the key and its stdin in base64 on one line; `show FILE` does the same for a file. */
export const emitFunctions = `emit() { printf '%s ' "$1"; base64 | tr -d '\\n'; echo; }
show() { shown=$1; if [ -f "$1" ] && [ -r "$1" ]; then emit "$shown" <"$1"; fi; }
`

/** A script that prints the configuration files of a node. It prints no private keys. */
export const nodeFilesScript = `${emitFunctions}unit=$(systemctl show kubelet -p ExecStart -p Environment -p EnvironmentFiles -p DropInPaths 2>/dev/null)
printf '%s\\n' "$unit" | emit unit
named=$(printf '%s\\n' "$unit" | sed -n 's/^EnvironmentFiles=\\([^ ]*\\).*/\\1/p; s/^DropInPaths=//p')
for file in $named /var/lib/kubelet/config.yaml /etc/kubernetes/manifests/* /etc/kubernetes/pki/apiserver.crt; do show "$file"; done
for folder in $({ printf '%s\\n' "$unit"; for file in $named; do cat "$file"; done; } 2>/dev/null | sed -n 's/.*--config-dir[= ]\\([-_./[:alnum:]]*\\).*/\\1/p'); do
  for file in "\${folder%/}"/*.conf; do show "$file"; done
done
sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' /var/lib/kubelet/pki/kubelet-client-current.pem 2>/dev/null | emit client
cat /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf 2>/dev/null | sed -n 's/^ *server: //p' | head -n 1 | emit server
uname -n | emit hostname
kubelet=$(printf '%s\\n' "$unit" | sed -n 's/^ExecStart={ path=\\([^ ]*\\).*/\\1/p')
[ -z "$kubelet" ] || "$kubelet" --version 2>/dev/null | emit release
`

/** File contents and command output, keyed by the path or by the key passed to `emit`. */
export type Texts = Readonly<Record<string, string | undefined>>

export const readTexts = (lines: readonly string[]): Texts =>
  Object.fromEntries(
    lines.flatMap((line) => {
      const [, key, data] = /^(.+) ([\w+/=]*)$/.exec(line) ?? []
      return key === undefined ? [] : [[key, Buffer.from(data!, 'base64').toString().trimEnd()]]
    }),
  )

/** Flag values, keyed by the name without dashes. A repeated flag has a list of values. */
export type Flags = Readonly<Record<string, string | readonly string[]>>

export function flagsOf(words: readonly string[]): Flags {
  const flags = new Map<string, string[]>()
  for (const [at, word] of words.entries()) {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? []
    const next = words[at + 1] ?? '-'
    if (name !== undefined)
      flags.set(name, [...(flags.get(name) ?? []), value ?? (next.startsWith('-') ? 'true' : next)])
  }
  return Object.fromEntries([...flags].map(([name, list]) => [name, list.length === 1 ? list[0]! : list]))
}

export const lastOf = (flags: Flags, name: string): string | undefined => [flags[name]].flat().at(-1)

/** Returns the values of a property of the kubelet's systemd unit. */
export const unitProperty = (texts: Texts, name: string): string[] =>
  (texts.unit ?? '')
    .split('\n')
    .flatMap((line) => (line.startsWith(`${name}=`) ? line.slice(name.length + 1) : []))

function assignments(file = ''): string[][] {
  const lines = file
    .replace(/\\\n/g, '')
    .matchAll(/^[ \t]*(\w+)[ \t]*=[ \t]*("(?:[^"\\]|\\.)*"|'[^']*'|.*)/gm)
  return [...lines].map(([, name, value]) => [
    name!,
    /^["']/.test(value!) ? splitShellWords(value!).join(' ') : value!,
  ])
}

/** Returns the kubelet's command line as systemd expands it from the unit, its drop-ins and its environment files. */
export function kubeletCommand(texts: Texts): string[] {
  const environment: Texts = Object.fromEntries([
    ...unitProperty(texts, 'Environment').flatMap((line) =>
      splitShellWords(line).map((word) => word.split(/=(.*)/s, 2)),
    ),
    ...unitProperty(texts, 'EnvironmentFiles').flatMap((line) => assignments(texts[line.split(' ')[0]!])),
  ])
  const line = /argv\[\]=(.*?) ; ignore_errors=/.exec(unitProperty(texts, 'ExecStart')[0] ?? '')?.[1]
  return (line?.split(' ') ?? []).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? splitShellWords(environment[word.slice(1)] ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, name: string) => environment[name] ?? ''),
  )
}

/** Parses a YAML file of the node. Returns undefined if the file is missing. */
export function dataOf<T = Settings>(texts: Texts, path: string): T | undefined {
  try {
    return texts[path] === undefined ? undefined : ((fromYaml(texts[path]) ?? {}) as T)
  } catch {
    // Discard the parser's error, which could quote a secret.
    throw new Error(`${path} is not valid YAML`)
  }
}
