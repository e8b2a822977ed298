type Text = string | undefined

/** The module arguments that define an iptables rule. */
export interface RuleArgs {
  readonly protocol?: Text
  readonly source?: Text
  readonly destination?: Text
  readonly in_interface?: Text
  readonly out_interface?: Text
  readonly fragment?: Text
  readonly set_counters?: Text
  readonly source_port?: Text
  readonly destination_port?: Text
  readonly destination_ports: readonly string[]
  readonly match: readonly string[]
  readonly ctstate: readonly string[]
  readonly syn: 'ignore' | 'match' | 'negate'
  readonly tcp_flags?:
    | { readonly flags: readonly string[]; readonly flags_set: readonly string[] }
    | undefined
  readonly icmp_type?: Text
  readonly src_range?: Text
  readonly dst_range?: Text
  readonly match_set?: Text
  readonly match_set_flags?: Text
  readonly limit?: Text
  readonly limit_burst?: Text
  readonly uid_owner?: Text
  readonly gid_owner?: Text
  readonly comment?: Text
  readonly jump?: Text
  readonly goto?: Text
  readonly gateway?: Text
  readonly log_prefix?: Text
  readonly log_level?: Text
  readonly to_source?: Text
  readonly to_destination?: Text
  readonly to_ports?: Text
  readonly reject_with?: Text
  readonly set_dscp_mark?: Text
  readonly set_dscp_mark_class?: Text
}

/** Returns the iptables arguments that follow the chain name: the matches, then the target. */
export function ruleWords(args: RuleArgs, version: 4 | 6): string[] {
  const loaded = new Set(args.match)
  /** Prefixes an extension's options with `-m NAME`, unless `match` already loads it. */
  const extension = (name: string, options: readonly string[]) =>
    options.length === 0 ? [] : [...(loaded.has(name) ? [] : ['-m', name]), ...options]
  const list = (flag: string, values: readonly string[]) =>
    values.length === 0 ? [] : [flag, values.join(',')]
  const { tcp_flags: flags, syn, match_set: set } = args
  const states = loaded.has('state')
    ? list('--state', args.ctstate)
    : extension('conntrack', list('--ctstate', args.ctstate))
  return [
    ...option('-p', args.protocol),
    ...option('-s', args.source),
    ...option('-d', args.destination),
    ...option('-i', args.in_interface),
    ...option('-o', args.out_interface),
    ...(/^(false|no)$/i.test(args.fragment ?? 'no')
      ? []
      : args.fragment?.startsWith('!')
        ? ['!', '-f']
        : ['-f']),
    ...(args.set_counters === undefined ? [] : ['-c', ...args.set_counters.split(' ')]),
    ...args.match.flatMap((name) => ['-m', name]),
    ...(flags ? ['--tcp-flags', flags.flags.join(','), flags.flags_set.join(',')] : []),
    ...(syn === 'ignore' ? [] : syn === 'match' ? ['--syn'] : ['!', '--syn']),
    ...option('--source-port', args.source_port),
    ...option('--destination-port', args.destination_port),
    ...option(version === 4 ? '--icmp-type' : '--icmpv6-type', args.icmp_type),
    ...extension('multiport', list('--dports', args.destination_ports)),
    ...states,
    ...extension('iprange', [
      ...option('--src-range', args.src_range),
      ...option('--dst-range', args.dst_range),
    ]),
    ...extension(
      'set',
      set === undefined ? [] : [...option('--match-set', set), args.match_set_flags ?? 'src'],
    ),
    ...extension('limit', [...option('--limit', args.limit), ...option('--limit-burst', args.limit_burst)]),
    ...extension('owner', [
      ...option('--uid-owner', args.uid_owner),
      ...option('--gid-owner', args.gid_owner),
    ]),
    ...extension('comment', args.comment === undefined ? [] : ['--comment', args.comment]),
    ...targetWords(args),
  ]
}

function targetWords(args: RuleArgs): string[] {
  const { log_prefix, log_level, reject_with, set_dscp_mark: mark, set_dscp_mark_class: markClass } = args
  const implied =
    log_prefix !== undefined || log_level !== undefined
      ? 'LOG'
      : reject_with !== undefined
        ? 'REJECT'
        : mark !== undefined || markClass !== undefined
          ? 'DSCP'
          : undefined
  return [
    ...option('-j', args.jump ?? implied),
    ...option('-g', args.goto),
    ...option('--gateway', args.gateway),
    ...(log_prefix === undefined ? [] : ['--log-prefix', log_prefix]),
    ...option('--log-level', log_level),
    ...option('--to-source', args.to_source),
    ...option('--to-destination', args.to_destination),
    ...option('--to-ports', args.to_ports),
    ...option('--reject-with', reject_with),
    ...option('--set-dscp', mark),
    ...option('--set-dscp-class', markClass),
  ]
}

/** Returns an option and its value. A leading `!` in the value negates the option. */
function option(flag: string, value: Text): string[] {
  if (value === undefined) return []
  return value.startsWith('!') ? ['!', flag, value.slice(1).trim()] : [flag, value]
}
