import type { Problem } from 'tsplay/kit'
import { emptyTokenProblem } from '../../ownership/k3s/empty-token.js'
import { type Change, changesOf, type Request } from '../../state/request.js'
import type { State } from '../../state/state.js'

/** These need no token of the host. */
const harmless: readonly Change['action'][] = ['none', 'configure', 'leave', 'wipe']

/** Refuses to stop or start a server that cannot start with its token file, and a snapshot without its token. */
export const tokenProblems = ({ hosts }: State, request: Request): Problem[] =>
  Object.entries(hosts).flatMap(([host, state]) => {
    const empty = state?.emptyToken
    // A restore checks and writes the token of its data.
    if (!empty || changesOf(request).some(({ action }) => action === 'restore')) return []
    const needsToken = changesOf(request).some(
      (change) =>
        change.host === host &&
        (empty.fatal ? !harmless.includes(change.action) : change.action === 'snapshot'),
    )
    return needsToken ? emptyTokenProblem(host, empty.file) : []
  })
