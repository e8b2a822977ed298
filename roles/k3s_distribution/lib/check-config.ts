/**
 * The failures of `k3s check-config`. Its firewall check is ignored: it sees only ports that are open to all sources, and
 * role `firewall` opens them to the nodes.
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
