import { ConnectError } from '../transport.js'
import type { Attempt } from './authentication.js'
import type { RawError } from './errors.js'
import { approvalTimeoutMs } from './login-timer.js'
import { isLoginMethod, type LoginMethod, type Settings } from './settings.js'

/** What is known about a login that failed after the host key was verified. */
export interface FailedLogin {
  readonly settings: Settings
  /** A jump host gets no key and no password from the inventory, so its remedies differ. */
  readonly isJumpHost: boolean
  readonly attempts: readonly Attempt[]
  /** The methods that the server accepts, according to its last reply. */
  readonly methods: readonly string[]
  /** Why keys are unusable. */
  readonly problems: readonly string[]
  readonly banner: string
  readonly awaitsApproval: boolean
}

/** Creates the error of a failed login, with the server's banner and the remedies that this server allows. */
export function loginError(login: FailedLogin, error: RawError): ConnectError {
  const { code, message, hint } =
    error.level === 'client-authentication' ? refusal(login) : interruption(login, error)
  return new ConnectError(code, login.banner ? `${message}; the server says: ${login.banner}` : message, hint)
}

function refusal(login: FailedLogin): ConnectError {
  const { settings, attempts, methods, problems } = login
  const keyProblems = methods.includes('publickey') ? problems : []
  if (attempts.length === 0 && keyProblems.length > 0)
    return new ConnectError('key-file', keyProblems.join('; '), keyFileRemedy(login))
  const remedies = new Set(methods.filter(isLoginMethod).map((method) => remedyFor(method, login)))
  const hint =
    remedies.size > 0
      ? [...keyProblems, [...remedies].join('; or ')].join('; ')
      : "tsplay has no login method that the server accepts: check the user and the server's access rules"
  return new ConnectError(
    'auth',
    `${settings.name} rejects the login as ${settings.user}: ${reasonOf(login)}`,
    hint,
  )
}

const namesOf = (attempts: readonly Attempt[]): string => attempts.map(({ name }) => name).join(', ')

function reasonOf({ attempts, methods }: FailedLogin): string {
  const accepted = namesOf(attempts.filter(({ isAccepted }) => isAccepted))
  const lastFactor = attempts.slice(attempts.findLastIndex(({ isAccepted }) => isAccepted) + 1)
  const rejected = namesOf(lastFactor.filter(({ type }) => methods.includes(type)))
  const required = methods.filter(Boolean).join(' or ')
  if (accepted)
    return `the server accepted ${accepted}, but ${rejected ? `rejected ${rejected}` : `also requires ${required}`}`
  if (rejected) return `the server rejected ${rejected}`
  return required ? `the server requires ${required}` : 'the server offers no login method'
}

function remedyFor(method: LoginMethod, { settings, isJumpHost, attempts }: FailedLogin): string {
  if (!settings.methods.includes(method)) return `allow ${method} in your SSH options, which turn it off`
  const own = attempts.filter(({ type }) => (type === 'publickey') === (method === 'publickey'))
  const wasRejected = own.at(-1)?.isAccepted === false
  const user = isJumpHost ? 'the user (USER@HOST in ProxyJump)' : 'the user (ansible_user)'
  if (method === 'publickey') {
    if (wasRejected)
      return `check ${user}, the key (${keySetting(isJumpHost)}) and ~/.ssh/authorized_keys on the host`
    return `set a key (${keySetting(isJumpHost)}), or add one to an agent (ssh-add)`
  }
  if (isJumpHost) return 'let the jump host accept a key alone: tsplay sends it no password'
  const remedy = wasRejected ? `check ${user} and the password` : 'set a password (ansible_password, or -k)'
  const isSecondFactor = method === 'keyboard-interactive' && attempts.some(({ isAccepted }) => isAccepted)
  return isSecondFactor ? `${remedy}; tsplay cannot ask for a one-time code` : remedy
}

const keySetting = (isJumpHost: boolean): string =>
  isJumpHost ? 'IdentityFile for the jump host in ~/.ssh/config' : 'ansible_ssh_private_key_file'

function keyFileRemedy({ problems, isJumpHost }: FailedLogin): string {
  return problems.some((problem) => problem.includes('encrypted'))
    ? 'eval "$(ssh-agent)"; ssh-add FILE'
    : `check ${keySetting(isJumpHost)}`
}

/** The server closed the connection, or stopped answering. */
function interruption(login: FailedLogin, error: RawError): ConnectError {
  const { name, user, connectTimeoutMs } = login.settings
  const after = login.attempts.length > 0 ? `, after ${namesOf(login.attempts)}` : ''
  if (error.level !== 'client-timeout')
    return new ConnectError(
      'auth',
      `${name} closed the connection during the login as ${user}${after} (${error.message})`,
      /too many/i.test(error.message)
        ? `every offered key counts as an attempt: set IdentitiesOnly, and name the key (${keySetting(login.isJumpHost)})`
        : undefined,
    )
  if (login.awaitsApproval)
    return new ConnectError(
      'auth',
      `the login to ${name} as ${user} was not approved within ${approvalTimeoutMs / 60_000} minutes`,
    )
  return new ConnectError(
    'auth',
    `${name} did not finish the login as ${user} within ${connectTimeoutMs / 1000} s${after}`,
    "see the server's log, or allow more time (ConnectTimeout)",
  )
}
