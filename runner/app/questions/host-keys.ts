import type { Dial, OpenConnection } from '../../engine/host/connections.js'
import { sanitize } from '../../report/format.js'
import { type Ask, ConnectError, type NewHostKey, type Target } from '../../transport/transport.js'

interface Asker {
  readonly ask: Ask
  /** Returns the hosts that the run is about to contact. */
  upcoming(): readonly Target[]
}

function question(keys: readonly NewHostKey[]): string {
  const sorted = keys.toSorted((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true }))
  const width = Math.max(...keys.map(({ host }) => host.length))
  const fits = keys.every(({ fingerprint }) => width + fingerprint.length + 3 <= 80)
  return [
    keys.length === 1
      ? 'The key of this host is not known:'
      : `The keys of these ${keys.length} hosts are not known:`,
    ...sorted
      .flatMap(({ host, fingerprint }) =>
        fits ? `  ${host.padEnd(width)} ${fingerprint}` : [`  ${host}`, `    ${fingerprint}`],
      )
      .map(sanitize),
    `Trust ${keys.length === 1 ? 'it' : 'them'} from now on? Type yes to continue`,
  ].join('\n')
}

/**
 * Asks one question for all unknown host keys, once no login is under way. The hosts are then contacted again, and must
 * present exactly the keys that were shown. The hosts behind an unknown jump host need a second question.
 */
export function hostKeyQuestion({ ask, upcoming }: Asker): OpenConnection {
  const contacted = new Set<string>()
  const running = new Set<Promise<unknown>>()
  /** By their names in known_hosts. Each name is asked for at most once. */
  const seen = new Map<string, NewHostKey>()
  let unasked: NewHostKey[] = []
  let accepted: readonly NewHostKey[] = []
  let round: Promise<void> | undefined

  const attempt: OpenConnection = (target, dial) => {
    contacted.add(target.name)
    const connection = dial(accepted.length > 0 ? { ...target, acceptedHostKeys: accepted } : target)
    const ended = connection
      .catch(({ newKey }: ConnectError) => {
        if (!newKey || seen.has(newKey.name)) return
        seen.set(newKey.name, newKey)
        unasked.push(newKey)
      })
      .finally(() => running.delete(ended))
    running.add(ended)
    return connection
  }

  const askAll = async (dial: Dial): Promise<void> => {
    while (running.size > 0) await Promise.all(running)
    // With few forks, the other hosts wait for those that have been tried.
    const others = upcoming().filter(({ name }) => !contacted.has(name))
    await Promise.allSettled(others.map(async (target) => (await attempt(target, dial)).close()))
    while (unasked.length > 0) {
      const keys = unasked
      unasked = []
      const answer = await ask(question(keys), { private: false }).catch(() => '')
      if (answer.trim().toLowerCase() === 'yes') accepted = [...accepted, ...keys]
    }
  }

  return async (target, dial) => {
    for (;;) {
      const offered = accepted
      try {
        return await attempt(target, dial)
      } catch (error) {
        if (!(error instanceof ConnectError && error.newKey)) throw error
        const key = seen.get(error.newKey.name)!
        round ??= askAll(dial).finally(() => {
          round = undefined
        })
        await round
        if (!accepted.includes(key) || offered.includes(key)) throw error
      }
    }
  }
}
