import { satisfiesSpecifiers } from '../../../expression/pep440.js'

/** A pip requirement: a name with version specifiers, a path or a URL. */
interface Requirement {
  readonly text: string
  /** The normalized name, or undefined for a path or URL. */
  readonly name: string | undefined
  readonly specifiers: string
}

/** Normalizes a package name according to PEP 503. */
const normalizeName = (name: string) => name.replaceAll(/[-_.]+/g, '-').toLowerCase()

function readRequirement(text: string): Requirement {
  const [, name, specifiers = ''] =
    /^([A-Za-z0-9][A-Za-z0-9._-]*)(?:\[[^\]]*\])?\s*((?:[<>=!~][^;@]*)?)$/.exec(text.trim()) ?? []
  return { text, name: name === undefined ? undefined : normalizeName(name), specifiers }
}

/** Parses requirements from a list that was split at every comma, rejoining pieces such as `a>1` and `<2`. */
export function requirementsOf(names: readonly string[]): Requirement[] {
  const joined: string[] = []
  for (const part of names) {
    const last = joined.at(-1)
    const isOpen = last?.includes('[') && !last.includes(']')
    if (last !== undefined && (isOpen || /^\s*[<>=!~]/.test(part)))
      joined[joined.length - 1] = `${last},${part}`
    else joined.push(part)
  }
  return joined.map(readRequirement)
}

interface PipArgs {
  readonly state: 'present' | 'absent' | 'latest' | 'forcereinstall'
  readonly requirements?: string | undefined
  readonly editable: boolean
  readonly extra_args: string
  /** The requirement arguments to pass to pip. */
  readonly names: readonly string[]
}

/** Returns `list` if the list of installed packages is enough to plan the change, or `ask` if pip must do a dry run. */
export function probeMode({ state, requirements, editable, names, extra_args }: PipArgs): 'list' | 'ask' {
  if (state === 'absent' || state === 'forcereinstall') return 'list'
  const isPlain =
    names.every((text) => readRequirement(text).name !== undefined && !text.includes('[')) &&
    !needsDryRunPattern.test(extra_args)
  return state === 'latest' || requirements !== undefined || editable || !isPlain ? 'ask' : 'list'
}

export interface PipState {
  /** Whether pip is installed. */
  readonly pip: boolean
  /** Returns the packages to install or remove, named as in the task. */
  packagesToChange(args: PipArgs): readonly string[]
}

/** Parses the probe's output: a `name==version` line per package, and the result of pip's dry run if there was one. */
export function readPip(printed: string): PipState {
  const lines = printed.split('\n')
  const installed = new Map(
    lines.flatMap((line): [string, string][] => {
      const [, name, version = ''] = /^([A-Za-z0-9._-]+)===?(\S+)$/.exec(line) ?? []
      return name === undefined ? [] : [[normalizeName(name), version]]
    }),
  )
  const wouldInstall = lines.find((line) => line.startsWith('would install '))?.slice('would install '.length)
  const hasDryRunResult = !lines.includes('would not tell')
  return {
    pip: !lines.includes('no pip'),
    packagesToChange(args) {
      const subjects = args.names.filter((one) => one !== '-r' && one !== '-e')
      if (args.state === 'absent')
        return subjects.filter((one) => {
          // Only pip can determine which packages a file or URL refers to.
          const name =
            args.requirements === undefined
              ? readRequirement(/#egg=([^&]+)/.exec(one)?.[1] ?? one).name
              : undefined
          return name === undefined ? installed.size > 0 : installed.has(name)
        })
      if (args.state === 'forcereinstall' || lines.includes('no pip')) return subjects
      if (probeMode(args) === 'ask')
        return wouldInstall ? wouldInstall.split(' ') : hasDryRunResult ? [] : subjects
      return subjects.filter((one) => {
        const { name = '', specifiers } = readRequirement(one)
        const version = installed.get(name)
        return version === undefined || satisfiesSpecifiers(version, specifiers) !== true
      })
    },
  }
}

/** With these options, pip may install something although the named packages are installed. */
const needsDryRunPattern =
  /(?:^|\s)(?:-[qv]*[UIcert]|--(?:upgrade|force|ignore-installed|constraint|editable|requirement|target|prefix|root|python))/
