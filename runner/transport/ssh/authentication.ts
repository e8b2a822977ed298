import type { Identity } from './keys/identities.js'
import type { LoginHooks } from './patches/login.js'
import type { Settings } from './settings.js'

/** An authentication method in the format of ssh2's authHandler. */
type AuthMethod = { readonly type: string; readonly username: string } & Readonly<Record<string, unknown>>

/** ssh2's authHandler. `next(false)` means that no methods remain. `methodsLeft` and `partial` can be stale. */
type AuthHandler = (
  methodsLeft: unknown,
  partial: unknown,
  next: (method: AuthMethod | false) => void,
) => void

/** Offers each credential once, in the order of `methods`. */
export interface Authentication {
  readonly handler: AuthHandler
  /** The credentials offered so far, for error messages. If non-empty, the host key has been verified. */
  readonly tried: readonly string[]
}

interface Offer {
  readonly name: string
  readonly type: Settings['methods'][number]
  readonly method: (hooks: LoginHooks) => Omit<AuthMethod, 'username'>
}

/**
 * Creates the authentication handler. It skips the `none` probe to save a round trip. The password is sent through
 * keyboard-interactive only if the server does not accept `password`, so a wrong one does not count twice towards a lockout.
 */
export function authentication(
  settings: Settings,
  identities: readonly Identity[],
  hooks: () => LoginHooks,
): Authentication {
  const tried: string[] = []
  const offers = settings.methods.flatMap((method) => offersOf(method, settings, identities))
  const handler: AuthHandler = (_left, _partial, next) => {
    const { left, partial } = hooks()
    for (let offer = offers.shift(); offer; offer = offers.shift()) {
      if (left && !left.includes(offer.type)) continue
      const passwordWasChecked = tried.includes('password') && (!left || left.includes('password'))
      if (offer.type === 'keyboard-interactive' && passwordWasChecked && !partial) continue
      tried.push(offer.name)
      next({ ...offer.method(hooks()), username: settings.user } as AuthMethod)
      return
    }
    next(false)
  }
  return { handler, tried }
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
