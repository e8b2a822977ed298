import { meetsAll } from '../../../expression/pep440.js'

/** A requirement as pip takes it: a name with rules for its version, or a path or URL. */
interface Requirement {
  readonly text: string
  /** undefined for what is no name. */
  readonly name: string | undefined
  readonly rules: string
}

/** As PEP 503 compares names. */
const plainName = (name: string) => name.replaceAll(/[-_.]+/g, '-').toLowerCase()

function readRequirement(text: string): Requirement {
  const [, name, rules = ''] =
    /^([A-Za-z0-9][A-Za-z0-9._-]*)(?:\[[^\]]*\])?\s*((?:[<>=!~][^;@]*)?)$/.exec(text.trim()) ?? []
  return { text, name: name === undefined ? undefined : plainName(name), rules }
}

/** The requirements in a list that was split at every comma: `a>1,<2` came as two. */
export function requirementsOf(names: readonly string[]): Requirement[] {
  const whole: string[] = []
  for (const part of names) {
    const last = whole.at(-1)
    const isOpen = last?.includes('[') && !last.includes(']')
    if (last !== undefined && (isOpen || /^\s*[<>=!~]/.test(part)))
      whole[whole.length - 1] = `${last},${part}`
    else whole.push(part)
  }
  return whole.map(readRequirement)
}

interface PipArgs {
  readonly state: 'present' | 'absent' | 'latest' | 'forcereinstall'
  readonly requirements?: string | undefined
  readonly editable: boolean
  readonly extra_args: string
  /** What pip is given. */
  readonly names: readonly string[]
}

/** Whether the list of what is installed tells all, or pip must be asked what it would do. */
export function needOf({ state, requirements, editable, names, extra_args }: PipArgs): 'list' | 'ask' {
  if (state === 'absent' || state === 'forcereinstall') return 'list'
  const isPlain =
    names.every((text) => readRequirement(text).name !== undefined && !text.includes('[')) &&
    !decidingOption.test(extra_args)
  return state === 'latest' || requirements !== undefined || editable || !isPlain ? 'ask' : 'list'
}

export interface PipState {
  /** Whether there is a pip. */
  readonly pip: boolean
  /** What has to be installed or removed, by the names that people gave. */
  lacking(args: PipArgs): readonly string[]
}

/** Reads `name==version`, a line for each package, and what pip would install if it was asked. */
export function readPip(printed: string): PipState {
  const lines = printed.split('\n')
  const installed = new Map(
    lines.flatMap((line): [string, string][] => {
      const [, name, version = ''] = /^([A-Za-z0-9._-]+)===?(\S+)$/.exec(line) ?? []
      return name === undefined ? [] : [[plainName(name), version]]
    }),
  )
  const would = lines.find((line) => line.startsWith('would install '))?.slice('would install '.length)
  const isTold = !lines.includes('would not tell')
  return {
    pip: !lines.includes('no pip'),
    lacking(args) {
      const subjects = args.names.filter((one) => one !== '-r' && one !== '-e')
      if (args.state === 'absent')
        return subjects.filter((one) => {
          // Only pip can tell which packages a file or URL names.
          const name =
            args.requirements === undefined
              ? readRequirement(/#egg=([^&]+)/.exec(one)?.[1] ?? one).name
              : undefined
          return name === undefined ? installed.size > 0 : installed.has(name)
        })
      if (args.state === 'forcereinstall' || lines.includes('no pip')) return subjects
      if (needOf(args) === 'ask') return would ? would.split(' ') : isTold ? [] : subjects
      return subjects.filter((one) => {
        const { name = '', rules } = readRequirement(one)
        const version = installed.get(name)
        return version === undefined || meetsAll(version, rules) !== true
      })
    },
  }
}

/** With these options, pip may install something although the named packages are installed. */
const decidingOption =
  /(?:^|\s)(?:-[qv]*[UIcert]|--(?:upgrade|force|ignore-installed|constraint|editable|requirement|target|prefix|root|python))/
