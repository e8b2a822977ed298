import { creation, deletion } from '../../../changes.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import type { Change } from '../../kit/module.js'
import type { UserArgs } from './user-args.js'

export interface Account {
  readonly uid: number
  readonly gid: number
  readonly comment: string
  readonly home: string
  readonly shell: string
  readonly group: string
  readonly groups: readonly string[]
  /** The names of all the account's groups, keyed by GID. */
  readonly groupNames?: ReadonlyMap<string, string>
}

/** An account's /etc/shadow fields, excluding the password hash. */
export interface Shadow {
  readonly locked: boolean
  readonly min: string
  readonly max: string
  readonly warn: string
  readonly inactive: string
  /** The expiry date in days since 1970, or '' for never. */
  readonly expires: string
}

export interface UserState {
  readonly shadow: Shadow | undefined
  readonly account: Account | undefined
  /** Whether the password hash matches. True if the task sets no password. */
  readonly samePassword: boolean
  /** Whether the wanted home exists, or the present one will be moved there. */
  readonly hasHome: boolean
  /** Whether the account does not exist yet, but a group with its name does. */
  readonly hasOwnGroup?: boolean
  /** The user's SSH key, or undefined if it was not requested or does not exist. */
  readonly key?: UserKey | undefined
}

/** The result fields of a user's SSH key pair. */
export interface UserKey {
  readonly ssh_key_file: string
  readonly ssh_fingerprint: string
  readonly ssh_public_key: string
}

export interface Changes {
  /** The command lines to run. Empty if only the password changes. */
  readonly words: readonly (readonly string[])[]
  readonly setsPassword: boolean
  /** The home directory to create for an existing account, or '' for none. */
  readonly home?: string
  readonly makesKey?: boolean
  readonly warnings?: readonly string[]
}

/** A change, as a summary phrase and as command-line arguments. */
interface Step {
  readonly phrase: string
  readonly words: readonly string[]
}

/** Plans the changes to an account. */
export function planUser(
  args: UserArgs,
  { account, samePassword, shadow, hasHome, hasOwnGroup, key }: UserState,
): Change<Changes> | undefined {
  const { name } = args
  if (args.state === 'absent') {
    const flags = [...(args.force ? ['-f'] : []), ...(args.remove ? ['-r'] : [])]
    const words = [['userdel', ...flags, '--', name]]
    const provides = [`uid:${account?.uid}`, `no_user:${name}`]
    return account && { summary: [deletion(`user ${name}`)], provides, data: { words, setsPassword: false } }
  }
  const options = [...optionsOf(args, account), ...expiryAndLockSteps(args, account, shadow)]
  const flags = options.flatMap(({ words }) => words)
  const agingSteps = planPasswordAging(args, shadow)
  const makesKey = args.generate_ssh_key && (key === undefined || args.force)
  const keyPhrase = makesKey ? [`generate an SSH key for ${name}`] : []
  const chageCommands =
    agingSteps.length > 0 ? [['chage', ...agingSteps.flatMap(({ words }) => words), '--', name]] : []
  if (account) {
    const setsPassword = !samePassword && args.update_password === 'always'
    const home = missingHome(args, account, hasHome)
    if (flags.length === 0 && !setsPassword && agingSteps.length === 0 && home === '' && !makesKey)
      return undefined
    const phrases = [
      ...(setsPassword ? [`password of ${name}`] : []),
      ...(home === '' ? [] : [creation(`${home}/`)]),
      ...keyPhrase,
    ]
    const words = [...(flags.length > 0 ? [['usermod', ...flags, '--', name]] : []), ...chageCommands]
    return {
      summary: [...[...options, ...agingSteps].map(({ phrase }) => phrase), ...phrases],
      ...(home === '' ? {} : { provides: [`file:${home}`] }),
      data: { words, setsPassword, home, makesKey },
    }
  }
  const home = args.create_home ? '-m' : '-M'
  const createOptions = [
    ...(args.system ? ['-r'] : []),
    ...(args.skeleton && args.create_home ? ['-k', args.skeleton] : []),
    ...(hasOwnGroup && args.group === undefined ? ['-N'] : []),
    ...loginDefaults({ UMASK: args.umask, UID_MIN: args.uid_min, UID_MAX: args.uid_max }),
  ]
  // useradd ignores the expiry of a system account.
  const expiry = args.system && options.find(({ words }) => words[0] === '-e')
  const words = [
    ['useradd', home, ...createOptions, ...flags, '--', name],
    ...(expiry ? [['usermod', ...expiry.words, '--', name]] : []),
    ...chageCommands,
  ]
  const isEarlier =
    isAnsibleTask(args) && args.system && (expiry || (args.password_expire_account_disable ?? -1) >= 0)
  const warnings = [
    `the system account ${name} gets its expiry now, but Ansible sets it only in a second run`,
  ]
  const data = { words, setsPassword: args.password !== undefined, makesKey, ...(isEarlier && { warnings }) }
  return {
    summary: [creation(`user ${name}`), ...keyPhrase],
    provides: [
      `user:${name}`,
      `group:${name}`,
      ...(args.create_home ? [`file:${args.home ?? `/home/${name}`}`] : []),
    ],
    data,
  }
}

/** Returns the useradd and groupadd options that override settings of /etc/login.defs. */
export const loginDefaults = (settings: Readonly<Record<string, string | number | undefined>>): string[] =>
  Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : ['-K', `${name}=${value}`]))

/** Returns the home directory to create for an existing account, or ''. Skips placeholders such as /nonexistent. */
function missingHome(args: UserArgs, account: Account, hasHome: boolean): string {
  const home = args.home ?? account.home
  return args.create_home && !hasHome && /^\/(?!nonexistent$|dev\/|$)/.test(home) ? home : ''
}

/** Plans the account's expiry date and password lock. */
function expiryAndLockSteps(
  { expires, name, password_lock: lock }: UserArgs,
  account: Account | undefined,
  shadow: Shadow | undefined,
): Step[] {
  const steps: Step[] = []
  const day = expires === undefined || expires < 0 ? '' : `${Math.floor(expires / 86_400)}`
  if (expires !== undefined && day !== (account ? shadow?.expires : '')) {
    const date = day === '' ? '' : new Date(Number(day) * 86_400_000).toISOString().slice(0, 10)
    steps.push({ phrase: `${name} expires ${date || 'never'}`, words: ['-e', date] })
  }
  if (account && lock !== undefined && lock !== shadow?.locked)
    steps.push({ phrase: `${lock ? 'lock' : 'unlock'} the password of ${name}`, words: [lock ? '-L' : '-U'] })
  return steps
}

/** Plans the password aging settings as chage options. */
function planPasswordAging(args: UserArgs, shadow: Shadow | undefined): Step[] {
  const ages = [
    ['-M', 'maximum password age', args.password_expire_max, shadow?.max],
    ['-m', 'minimum password age', args.password_expire_min, shadow?.min],
    ['-W', 'days of warning before the password expires', args.password_expire_warn, shadow?.warn],
    ['-I', 'days until the account is disabled', args.password_expire_account_disable, shadow?.inactive],
  ] as const
  return ages.flatMap(([flag, label, wanted, current]) =>
    wanted === undefined || `${wanted}` === current
      ? []
      : [
          {
            phrase: `${label} of ${args.name} → ${wanted}`,
            words: [flag, `${wanted}`],
          },
        ],
  )
}

function optionsOf(args: UserArgs, account: Account | undefined): Step[] {
  const options: Step[] = []
  const add = (
    label: string,
    flag: string,
    wanted: string | number | undefined,
    current: string | number | undefined,
  ) => {
    if (wanted === undefined || wanted === current) return
    options.push({
      phrase: `${label} ${current ?? ''} → ${wanted} of ${args.name}`,
      words: [flag, `${wanted}`],
    })
  }
  add('uid', '-u', args.uid, account?.uid)
  if (args.non_unique && options.length > 0) options.push({ phrase: 'as another has', words: ['-o'] })
  const groupName = (group: string): string => account?.groupNames?.get(group) ?? group
  add('group', '-g', args.group && groupName(args.group), account?.group)
  add('shell', '-s', args.shell, account?.shell)
  add('home', '-d', args.home, account?.home)
  if (account && args.move_home && options.some(({ words }) => words[0] === '-d'))
    options.push({ phrase: `move what is in it`, words: ['-m'] })
  add('comment', '-c', args.comment, account?.comment)
  const currentGroups = account?.groups ?? []
  if (args.groups === undefined) return options
  const wanted = [...new Set([...(args.append ? currentGroups : []), ...args.groups.map(groupName)])]
  const supplementary = wanted.filter((one) => one !== account?.group)
  const same =
    supplementary.length === currentGroups.length && supplementary.every((one) => currentGroups.includes(one))
  if (!same) add('groups', '-G', wanted.join(','), currentGroups.join(','))
  return options
}
