/** The totals of a recap from tsplay or Ansible. */
export interface Recap {
  readonly hosts: number
  readonly ok: number
  readonly changed: number
  readonly failed: number
}

/** Sums the lines `HOST : ok=1 changed=0 unreachable=0 failed=0` in the output of a run. */
export function readRecap(text: string): Recap {
  const lines = text.split('\n').filter((line) => /^\S+\s+: ok=\d+/.test(line))
  const sum = (name: string): number =>
    lines.reduce((total, line) => total + Number(new RegExp(`\\b${name}=(\\d+)`).exec(line)?.[1] ?? 0), 0)
  return {
    hosts: lines.length,
    ok: sum('ok'),
    changed: sum('changed'),
    failed: sum('failed') + sum('unreachable'),
  }
}

/** Verifies that a run did the expected work, without which its timing is meaningless. @throws Error on a mismatch */
export function checkRecap(text: string, hosts: number, changed: number | 'any'): void {
  const recap = readRecap(text)
  const isUnexpected =
    recap.hosts !== hosts || recap.failed > 0 || (changed !== 'any' && recap.changed !== changed)
  if (isUnexpected)
    throw new Error(
      `expected ${hosts} hosts and ${changed} changes, got ${JSON.stringify(recap)}:\n${text.slice(-3000)}`,
    )
}
