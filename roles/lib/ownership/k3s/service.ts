import { basename } from 'node:path'
import { isCommand, splitShellWords } from 'tsplay/kit'
import { configDir } from './script.js'
import type { Environment } from './settings.js'

/** The variables from one `Environment=` line or one environment file. */
export interface EnvironmentPart {
  readonly values: Environment
  /** Whether tsplay regenerates this part (`replaced`), discards it with the old unit (`dropped`), or preserves it (`kept`). */
  readonly fate: 'replaced' | 'dropped' | 'kept'
}

/** A systemd unit with its drop-ins, or an OpenRC script. */
export interface Service {
  /** The arguments of the k3s binary, or null if the service does not run k3s directly. */
  readonly words: readonly string[] | null
  /** The paths of the service's files, including its environment files. */
  readonly paths: readonly string[]
  /** Whether a drop-in overrides the command. */
  readonly overridden: boolean
  /** The sources of environment variables. Later parts override earlier ones. */
  readonly environment: readonly EnvironmentPart[]
  /** Custom lines, which neither tsplay nor the common installers write, each with its file. */
  readonly ownLines: readonly { readonly path: string; readonly line: string }[]
  /** Whether the service file looks like one written by tsplay. */
  readonly ours: boolean
}

type Files = ReadonlyMap<string, string>

const wordsOf = (text: string): string[] => (isCommand(text) ? splitShellWords(text) : [])

const pairs = (words: readonly string[]): Environment =>
  Object.fromEntries(words.flatMap((word) => (word.includes('=') ? [word.split(/=(.*)/s, 2)] : [])))

/** Parses the `NAME=value` lines of an environment file. Values may be quoted. */
export const readEnvironment = (text: string): Environment =>
  Object.fromEntries(
    [
      ...text
        .replace(/\\\r?\n/g, '')
        .matchAll(/^\s*(?:export +)?([A-Za-z_]\w*)[ \t]*=[ \t]*(.*?)[ \t\r]*$/gm),
    ].map(([, name, value]) => [name!, /^["']/.test(value!) ? wordsOf(value!).join(' ') : value!]),
  )

export const mergeEnvironment = (parts: readonly Pick<EnvironmentPart, 'values'>[]): Environment =>
  Object.assign({}, ...parts.map(({ values }) => values))

function directivesOf(path: string, text: string) {
  const lines = text.replace(/^[ \t]*[#;].*\n/gm, '').replace(/\\\r?\n/g, ' ')
  return [...lines.matchAll(/^[ \t]*(\w+)[ \t]*=[ \t]*(.*?)[ \t\r]*$/gm)].map(([, key, value]) => ({
    path,
    key: key!,
    value: value!,
  }))
}

const standardLine = new RegExp(
  '^((Description|Documentation|WantedBy|Type|KillMode|Delegate|TimeoutStartSec|Restart|RestartSec|Environment|EnvironmentFile|ExecStart)=.*' +
    '|(Wants|After)=(network(-online)?\\.target)( (docker|containerd|crio)\\.service)?|User=root|(Limit(NPROC|CORE)|TasksMax)=infinity' +
    '|LimitNOFILE=(1048576|infinity)|ExecStartPre=.*(modprobe (br_netfilter|overlay)|nm-cloud-setup.*))$',
)

/** Expands variables like systemd: `$NAME` is split into words, `${NAME}` is inserted verbatim. */
const expand = (words: readonly string[], environment: Environment): string[] =>
  words.flatMap((word) =>
    /^\$\w+$/.test(word)
      ? wordsOf(environment[word.slice(1)] ?? '')
      : word.replace(/\$\{(\w+)\}|([$%])\2/g, (_, name, sign) => sign ?? environment[name] ?? ''),
  )

export function readUnit(name: string, path: string, files: Files): Service {
  const dropIns = [...files.keys()]
    .filter((each) => each.includes(`/${name}.service.d/`) && each.endsWith('.conf'))
    // If two drop-ins have the same name, the one in the first directory wins.
    .filter((each, at, all) => all.findIndex((other) => basename(other) === basename(each)) === at)
    .sort((a, b) => (basename(a) < basename(b) ? -1 : 1))
  const all = [path, ...dropIns].flatMap((each) => directivesOf(each, files.get(each) ?? ''))
  // An empty value resets the list.
  const listed = (key: string) => {
    const found = all.filter((each) => each.key === key)
    return found.slice(found.findLastIndex(({ value }) => value === '') + 1)
  }
  const fateOf = (file: string, from: string): EnvironmentPart['fate'] => {
    if (file.endsWith(`/${name}.service.env`)) return 'replaced'
    return from !== path || (/^\/etc\/(default|sysconfig)\//.test(file) && basename(file) === name)
      ? 'kept'
      : 'dropped'
  }
  const environmentFiles = listed('EnvironmentFile').map((each) => ({
    file: each.value.replace(/^-/, '').replace(/%[Np]/g, name).replaceAll('%n', `${name}.service`),
    from: each.path,
  }))
  const environment = [
    ...listed('Environment').map((each) => ({
      values: pairs(wordsOf(each.value)),
      fate: fateOf('', each.path),
    })),
    ...environmentFiles.map(({ file, from }) => ({
      values: readEnvironment(files.get(file) ?? ''),
      fate: fateOf(file, from),
    })),
  ]
  const start = listed('ExecStart').at(-1)
  const [binary = '', ...words] = expand(wordsOf(start?.value ?? ''), mergeEnvironment(environment))
  return {
    words: /(^[-+!]*|\/)k3s$/.test(binary) ? words : null,
    paths: [path, ...dropIns, ...environmentFiles.map(({ file }) => file).filter((file) => files.has(file))],
    overridden: start !== undefined && start.path !== path,
    environment,
    ownLines: all
      .map((each) => ({ path: each.path, line: `${each.key}=${each.value}` }))
      .filter(({ line }) => !standardLine.test(line)),
    ours: /^EnvironmentFile=-\/etc\/sysconfig\/%N\n(?!.*^Environment=).*^ExecStart=[^\n]*[^\\\n]\n$/ms.test(
      files.get(path) ?? '',
    ),
  }
}

export function readOpenRc(name: string, path: string, files: Files): Service {
  const text = files.get(path) ?? ''
  const argsIn = (script: string) => /^command_args="((?:[^"\\]|\\.)*)"/ms.exec(script)?.[1]
  const args = argsIn(text)?.replace(/\\([\n"\\$`])/g, (_, escaped) => (escaped === '\n' ? ' ' : escaped))
  const part = (file: string, fate: EnvironmentPart['fate']) => ({
    values: readEnvironment(files.get(file) ?? ''),
    fate,
  })
  return {
    words: args !== undefined && /^command=.*\/k3s["']?$/m.test(text) ? wordsOf(args) : null,
    paths: [path, `${configDir}/${name}.env`].filter((file) => files.has(file)),
    overridden: false,
    environment: [part('/etc/environment', 'kept'), part(`${configDir}/${name}.env`, 'replaced')],
    ownLines: [],
    ours: /^rc_ulimit=/m.test(text),
  }
}
