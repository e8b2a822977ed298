/**
 * Parses the failures from the output of `k3s check-config`. Ignores the firewall check, which detects only ports that are open
 * to all sources, whereas the `firewall` role opens them only to the nodes.
 */
export function checkConfigFindings(output: string): readonly string[] {
  return output
    .replace(/\x1b\[[0-9;]*m/g, '')
    .split('\n')
    .flatMap((line) => {
      const [, subject, result] = /^[\s-]*(.+?): (.*) \(fail\)$/.exec(line) ?? []
      if (subject === undefined || subject === 'STATUS' || /^(TCP|UDP) Port/.test(subject)) return []
      return [`k3s check-config: ${subject} ${result}`.trim()]
    })
}
