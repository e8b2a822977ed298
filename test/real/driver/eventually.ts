import { setTimeout } from 'node:timers/promises'

/** Retries a check until it passes, by default for up to three minutes. */
export async function eventually<T>(check: () => Promise<T>, timeoutMs = 180_000): Promise<T> {
  for (const end = Date.now() + timeoutMs; Date.now() < end; await setTimeout(2000)) {
    const [result] = await Promise.allSettled([check()])
    if (result.status === 'fulfilled') return result.value
  }
  return check()
}
