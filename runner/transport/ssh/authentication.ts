import type { Identity } from './keys/identities.js'
import type { LoginHooks } from './patches/login.js'
import type { LoginMethod, Settings } from './settings.js'

/** An authentication method in the format of ssh2's authHandler. */
type AuthMethod = { readonly type: string; readonly username: string } & Readonly<Record<string, unknown>>

/** ssh2's authHandler. `next(false)` means that no methods remain. `methodsLeft` and `partial` can be stale. */
type AuthHandler = (
  methodsLeft: unknown,
  partial: unknown,
  next: (method: AuthMethod | false) => void,
) => void

/** A credential that was offered. `isAccepted` means that it was right, but the server requires another factor. */
export interface Attempt {
  readonly name: string
  readonly type: LoginMethod
  isAccepted: boolean
}

/** Offers each credential once, in the order of `methods`. */
export interface Authentication {
  readonly handler: AuthHandler
  /** Whether a request was sent. If so, the host key has been verified. */
  readonly hasStarted: boolean
  readonly attempts: readonly Attempt[]
}

interface Offer extends Omit<Attempt, 'isAccepted'> {
  readonly method: (hooks: LoginHooks) => Omit<AuthMethod, 'username'>
}

/**
 * Creates the authentication handler. Like ssh, it starts with `none`: some servers need no credentials, and the others reply
 * with their methods. The password is sent through keyboard-interactive only if the server does not accept `password`, so a
 * wrong one does not count twice towards a lockout.
 */
export function authentication(
  settings: Settings,
  identities: readonly Identity[],
  hooks: () => LoginHooks,
): Authentication {
  const attempts: Attempt[] = []
  const offers = settings.methods.flatMap((method) => offersOf(method, settings, identities))
  let hasStarted = false
  let previousLeft: LoginHooks['left'] | undefined
  const handler: AuthHandler = (_left, _partial, next) => {
    if (!hasStarted) {
      hasStarted = true
      return next({ type: 'none', username: settings.user })
    }
    const { left, partial } = hooks()
    const last = attempts.at(-1)
    // Each reply has a new list. If signing failed, there is no reply, and `partial` belongs to an earlier attempt.
    if (last) last.isAccepted = partial && left !== previousLeft
    previousLeft = left
    const passwordWasRejected = attempts.some(({ type, isAccepted }) => type === 'password' && !isAccepted)
    const skipsPrompts = passwordWasRejected && left.includes('password')
    // Other offers stay in the list, because the server may ask for them as the next factor.
    const offer = offers.find(
      ({ type }) => left.includes(type) && !(type === 'keyboard-interactive' && skipsPrompts),
    )
    if (!offer) return next(false)
    offers.splice(offers.indexOf(offer), 1)
    attempts.push({ name: offer.name, type: offer.type, isAccepted: false })
    next({ ...offer.method(hooks()), username: settings.user } as AuthMethod)
  }
  return {
    handler,
    attempts,
    get hasStarted() {
      return hasStarted
    },
  }
}

function offersOf(type: Offer['type'], settings: Settings, identities: readonly Identity[]): Offer[] {
  if (type === 'publickey')
    return identities.map((identity) => ({
      name: identity.label,
      type,
      method: (hooks) => ({ type: 'agent', agent: hooks.agentOf(identity) }),
    }))
  const password = settings.password?.reveal()
  if (password === undefined) return []
  if (type === 'password') return [{ name: 'password', type, method: () => ({ type, password }) }]
  return [{ name: 'keyboard-interactive', type, method: () => ({ type, prompt: answerOnce(password) }) }]
}

/**
 * Answers the first non-echoing prompt with the password, and all other prompts (a code, a new password, a retry) with an
 * empty string. The password must not go to unrelated prompts, and a wrong one must not count twice.
 */
function answerOnce(password: string): (...args: PromptArguments) => void {
  let given = false
  return (...[, , , prompts, finish]) =>
    finish(
      prompts.map(({ echo }) => {
        if (given || echo) return ''
        given = true
        return password
      }),
    )
}

type PromptArguments = [
  name: string,
  instructions: string,
  language: string,
  prompts: readonly { readonly echo?: boolean }[],
  finish: (answers: string[]) => void,
]
