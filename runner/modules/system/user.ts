import { Secret } from '../../secrets/secret.js'
import { findPath } from '../files/lib/fragments.js'
import { missingAccounts, takenIds } from '../files/lib/missing-owners.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { defineModule, ModuleFailure, type ResultFields } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { reveal } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { accountPrograms } from './lib/account-files.js'
import { keyVars, makeKey, showKey } from './lib/ssh-keys.js'
import { type UserArgs, userArgs } from './lib/user-args.js'
import { type Account, planUser, type Shadow, type UserKey, type UserState } from './lib/user-plan.js'

const printAccount = `${showKey}if [ "$local" = no ] && command -v getent >/dev/null 2>&1; then
  found=$(getent passwd -- "$name") || [ $? -eq 2 ] || exit 1
else
  found=$(awk -F: -v name="$name" '$1 == name' /etc/passwd) || exit 1
fi
if [ -z "$found" ]; then
  if getent group -- "$name" >/dev/null 2>&1; then printf '\\nhas group\\n'; fi
  exit 0
fi
printf '%s\\n' "$found"
# For a group without a name, id -gn and id -Gn print the GID and fail, so their exit codes are ignored.
gids=$(id -G -- "$name") || exit 1
printf '%s\\n%s:%s\\n' "$(id -gn -- "$name" 2>/dev/null)" "$(id -Gn -- "$name" 2>/dev/null)" "$gids"
present=$(printf '%s' "$found" | cut -d: -f6)
home=\${home:-$present}
if [ -d "$home" ]; then echo home; elif [ -d "$present" ]; then echo 'other home'; else echo 'no home'; fi
[ -n "$key_file" ] || exit 0
case $key_file in /*) ;; *) key_file=\${home%/}/$key_file ;; esac
if fs_find "$key_file"; then
  printf '%s\\n' "$key_file"
  show_key "$key_file"
elif fs_find "$key_file.pub"; then
  printf '%s\\n' "$key_file"
fi`

// The hash is compared on the host, so that the stored one never leaves it.
const probeScript = shellScript(
  'probe-user',
  'probe',
  ['name', 'local', 'password', 'sets', 'shadow', 'home', 'key_file'],
  `${findPath}if [ "$sets" = yes ] || [ "$shadow" = yes ]; then
  [ -r /etc/shadow ] || { echo 'permission denied: /etc/shadow' >&2; exit 1; }
  now=$(awk -F: -v name="$name" '$1 == name { print $2 }' /etc/shadow) || exit 1
  # A lock is not part of the hash: only password_lock removes it.
  case $now in '!'*) password=\${password#"\${password%%[!!]*}"} now=\${now#"\${now%%[!!]*}"} ;; esac
  if [ "$sets" = no ] || [ "$now" = "$password" ]; then echo same; else echo other; fi
else
  echo same
fi
if [ "$shadow" = yes ]; then
  awk -F: -v name="$name" '$1 == name { print ($2 ~ /^!/) ":" $4 ":" $5 ":" $6 ":" $8 ":" $7; found = 1 }
    END { if (!found) print "" }' /etc/shadow || exit 1
fi
${printAccount}`,
)

// chpasswd reads the hash from stdin, which keeps it out of the process list.
const applyScript = shellScript(
  'apply-user',
  'apply',
  [
    'words',
    'name',
    'local',
    'password',
    'sets',
    'home',
    'parent',
    'skeleton',
    'mask',
    'key_file',
    'makes_key',
    ...keyVars,
  ],
  `${accountPrograms}${findPath}${makeKey}[ -z "$parent" ] || mkdir -p -- "$parent" || exit 1
eval "$words" >&2 || exit 1
if [ "$sets" = yes ]; then printf '%s:%s\\n' "$name" "$password" | chpasswd -e >&2 || exit 1; fi
# Create the missing home directory of an existing user. For a new user, useradd has already created it.
if [ -n "$home" ] && [ ! -e "$home" ]; then
  mkdir -p -- "\${home%/*}/" && (umask 077 && mkdir -- "$home") || exit 1
  if [ -d "\${skeleton:-/etc/skel}" ]; then (umask 0 && cp -R -- "\${skeleton:-/etc/skel}/." "$home") || exit 1; fi
  chown -R -- "$(id -u -- "$name"):$(id -g -- "$name")" "$home" || exit 1
  mode=''
  [ -n "$mask" ] || mode=$(awk '$1 == "HOME_MODE" { print $2 }' /etc/login.defs 2>/dev/null)
  [ -n "$mask" ] || mask=$(awk '$1 == "UMASK" { print $2 }' /etc/login.defs 2>/dev/null)
  chmod -- "\${mode:-$(printf '%o' "$((0777 & ~0\${mask:-022}))")}" "$home" || exit 1
fi
if [ "$makes_key" != no ]; then
  if command -v getent >/dev/null 2>&1; then key_home=$(getent passwd -- "$name")
  else key_home=$(awk -F: -v name="$name" '$1 == name' /etc/passwd)
  fi
  key_home=$(printf '%s' "$key_home" | cut -d: -f6)
  case $key_file in /*) ;; *) key_file=\${key_home%/}/$key_file ;; esac
  owner=$(id -u -- "$name"):$(id -g -- "$name") || exit 1
  key_dir=\${key_file%/*}
  if [ ! -d "$key_dir" ]; then
    [ -d "$key_home" ] || { printf '%s\\n' "$name has no home directory for an SSH key: $key_home" >&2; exit 1; }
    (umask 077 && mkdir -p -- "$key_dir") && chown -- "$owner" "$key_dir" || exit 1
  fi
  if [ "$makes_key" = force ]; then rm -f -- "$key_file" "$key_file.pub" || exit 1; fi
  [ -n "$key_comment" ] || key_comment="ansible-generated on $(uname -n)"
  # The home directory of a new account may already contain a key.
  if ! fs_find "$key_file" && ! fs_find "$key_file.pub"; then
    make_key "$key_file" && chown -- "$owner" "$key_file" "$key_file.pub" || exit 1
  fi
fi
${printAccount}`,
)

/** Manages user accounts. */
export const user = defineModule({
  name: 'user',
  doc: {
    summary: 'Manage user accounts',
    description: 'Use `authorized_key` for SSH keys. Works also on hosts without `useradd`, such as Alpine.',
    examples: [
      '- name: Create an administrator\n  user: { name: ops, groups: [sudo], append: true, shell: /bin/bash, password: <%= ops_password_hash %> }',
      '- name: Create a system user\n  user: { name: k3s, system: true, shell: /usr/sbin/nologin, create_home: false }',
    ],
  },
  args: userArgs,
  async prepare(args) {
    if (args.password === '' && !isAnsibleTask(args))
      throw new ModuleFailure('password is empty', {}, 'set a hash, or ! or * for no password')
    return args
  },
  aliases: { user: 'name', createhome: 'create_home' },
  canPrefetch: true,
  ansibleFields: ({ gid }) => (gid === undefined ? {} : { group: gid }),
  async probe(host, args: UserArgs): Promise<UserState> {
    const { name, state } = args
    const needsShadow = state === 'present' && shadowKeys.some((key) => args[key] !== undefined)
    const values = {
      password: state === 'present' ? hashOf(args) : '',
      sets: yesNo(state === 'present' && args.password !== undefined),
      shadow: needsShadow ? 'yes' : 'no',
      home: args.home ?? '',
      key_file: keyFileOf(args),
      local: yesNo(args.local),
    }
    const [same, ...lines] = outputText((await host.query(probeScript({ name, ...values }))).stdout).split(
      '\n',
    )
    const shadow = needsShadow ? readShadow(lines.shift() ?? '') : undefined
    return {
      account: readAccount(lines),
      samePassword: same === 'same',
      shadow,
      hasHome: lines[3] === 'home' || (args.move_home && lines[3] === 'other home'),
      hasOwnGroup: lines[0] === '' && lines[1] === 'has group',
      key: readKey(lines),
    }
  },
  diff: (args, state) => planUser(args, state),
  async findMissing(host, { name, state, uid, non_unique, group, groups = [] }) {
    if (state === 'absent') return []
    return [
      ...(await missingAccounts(host, [], [...(group ? [group] : []), ...groups])),
      ...(non_unique || uid === undefined ? [] : await takenIds(host, { name, uid })),
    ]
  },
  async apply(host, args, { data }) {
    const { name } = args
    const { words, setsPassword, warnings } = data
    const action = words[0] ? `run ${words[0][0]} for ${name}` : `change the account of ${name}`
    const values = {
      words: words.map(joinWords).join(' && '),
      name,
      password: setsPassword ? hashOf(args) : '',
      sets: yesNo(setsPassword),
      home: data.home ?? '',
      // Ansible creates the parents of a home with the umask, and useradd with mode 0755.
      parent:
        isAnsibleTask(args) && args.create_home && words.some(([word]) => word?.endsWith('useradd'))
          ? (args.home?.replace(/\/[^/]*$/, '') ?? '')
          : '',
      skeleton: args.skeleton ?? '',
      mask: args.umask ?? '',
      key_file: keyFileOf(args),
      local: yesNo(args.local),
      makes_key: data.makesKey && args.force ? 'force' : yesNo(data.makesKey ?? false),
      key_type: args.ssh_key_type,
      key_bits: `${args.ssh_key_bits ?? ''}`,
      key_comment: args.ssh_key_comment ?? '',
      key_passphrase: args.ssh_key_passphrase ?? '',
    }
    const { stdout } = await mustRun(host, applyScript(values), action)
    const lines = outputText(stdout).split('\n')
    return { ...accountFields(args, readAccount(lines)), ...readKey(lines), ...(warnings && { warnings }) }
  },
  result: (args, { account, key }) => ({
    name: args.name,
    state: args.state,
    ...accountFields(args, account),
    ...key,
  }),
})

function accountFields(args: UserArgs, account: Account | undefined): ResultFields {
  const { groupNames: _, ...fields } = account ?? {}
  if (!isAnsibleTask(args)) return fields
  const { append, move_home, create_home, system, force, remove, groups } = args
  return {
    ...fields,
    append,
    move_home,
    create_home,
    system,
    force,
    remove,
    ...(groups && { groups: groups.join(',') }),
  }
}

/** Returns the path of the SSH key to generate, or '' if none is requested. */
const keyFileOf = ({ state, generate_ssh_key, ssh_key_file, ssh_key_type }: UserArgs) =>
  state === 'present' && generate_ssh_key ? (ssh_key_file ?? `.ssh/id_${ssh_key_type}`) : ''

function readKey([, , , , file, fingerprint = '', key = '']: readonly string[]): UserKey | undefined {
  return file === undefined
    ? undefined
    : { ssh_key_file: file, ssh_fingerprint: fingerprint, ssh_public_key: key }
}

const shadowKeys = [
  'expires',
  'password_lock',
  'password_expire_max',
  'password_expire_min',
  'password_expire_warn',
  'password_expire_account_disable',
] as const

function readShadow(line: string): Shadow | undefined {
  const [locked, min = '', max = '', warn = '', expires = '', inactive = ''] = line.split(':')
  return line === '' ? undefined : { locked: locked === '1', min, max, warn, expires, inactive }
}

function readAccount(lines: readonly string[]): Account | undefined {
  const [entry = '', group = '', all = ''] = lines
  if (entry === '') return undefined
  const [, , uid, gid, comment = '', home = '', shell = ''] = entry.split(':')
  if (uid === undefined)
    throw new ModuleFailure(`cannot parse the output of getent: ${JSON.stringify(entry)}`)
  const [names = [], gids = []] = all.split(':').map((list) => list.split(' '))
  return {
    uid: Number(uid),
    gid: Number(gid),
    comment,
    home,
    shell,
    group,
    groups: names.filter((other) => other !== group),
    groupNames: new Map(gids.length === names.length ? gids.map((gid, at) => [gid, names[at]!]) : []),
  }
}

/** Returns the hash as stored in /etc/shadow, with a leading `!` if the password is locked. */
function hashOf(args: UserArgs): string | Secret {
  const { password, password_lock } = args
  const hash = reveal(password ?? '')
  if (password === undefined || !password_lock || (hash.startsWith('!') && !isAnsibleTask(args)))
    return password ?? ''
  return password instanceof Secret ? new Secret(`!${hash}`) : `!${hash}`
}
