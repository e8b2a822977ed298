/** Returns the SELinux mode (`enforcing`, `permissive` or `disabled`) and whether AppArmor is enabled. */
export function readSecurityModules(enforce: string | null, apparmor: string | null) {
  const selinux = enforce === '1' ? 'enforcing' : enforce === '0' ? 'permissive' : 'disabled'
  return { selinux, apparmor: apparmor === 'Y' }
}

/** The firewall sections of the facts script's output. */
export interface FirewallLines {
  readonly ufw: readonly string[]
  readonly firewalld: readonly string[]
  readonly nftables: readonly string[]
  /** The output of `nft list tables`, which requires root. */
  readonly tables: readonly string[]
  /** The output of `iptables --version`. */
  readonly iptables: string | null
  /** The chain policies and the rule count of the `filter` table, in the format of `uniq -c`. */
  readonly filter: readonly string[]
}

/**
 * Reports each firewall as `absent`, `inactive` or `active`, and iptables as `nf_tables`, `legacy` or `absent`.
 * `iptables_policy` is null if the filter table is missing or unreadable.
 */
export function readFirewall({ ufw, firewalld, nftables, tables, iptables, filter }: FirewallLines) {
  const stateOf = (lines: readonly string[]) =>
    lines[0] !== 'there' ? 'absent' : lines.includes('active') ? 'active' : 'inactive'
  const enabled = ufw.some((line) => /^ENABLED=["']?yes/i.test(line))
  const policy = (chain: string) =>
    filter.map((line) => new RegExp(`^\\s*\\d+ :${chain} (\\S+)`).exec(line)?.[1]).find((found) => found) ??
    null
  const rules = filter.map((line) => /^\s*(\d+) rule$/.exec(line)?.[1]).find((found) => found)
  const policies = { input: policy('INPUT'), forward: policy('FORWARD'), output: policy('OUTPUT') }
  return {
    ufw: ufw[0] !== 'there' ? 'absent' : enabled ? 'active' : 'inactive',
    firewalld: stateOf(firewalld),
    nftables: stateOf(nftables),
    nftables_tables: tables.flatMap((line) => /^table (\S+ \S+)$/.exec(line.trim())?.[1] ?? []),
    iptables: iptables === null ? 'absent' : iptables.includes('nf_tables') ? 'nf_tables' : 'legacy',
    iptables_policy: policies.input === null ? null : policies,
    iptables_rules: Number(rules ?? 0),
  }
}
