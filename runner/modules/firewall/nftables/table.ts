/** A rule in the managed table, identified by its comment. */
export interface NftRule {
  readonly chain: string
  readonly rule: string
  readonly comment: string
}

const head = '# Managed by tsplay. Manual changes are lost. Rules are identified by their comments.'

/** Renders the table file. Loading it replaces the whole table atomically and leaves other tables alone. */
export function renderTable(table: string, priority: number, rules: readonly NftRule[]): string {
  const chains = [...new Set(rules.map((rule) => rule.chain))]
  return [
    head,
    `table inet ${table}`,
    `delete table inet ${table}`,
    `table inet ${table} {`,
    ...chains.flatMap((chain) => [
      `\tchain ${chain} {`,
      `\t\ttype filter hook ${chain} priority ${priority}; policy accept;`,
      ...rules
        .filter((rule) => rule.chain === chain)
        .map(({ rule, comment }) => `\t\t${rule} comment "${comment}"`),
      '\t}',
    ]),
    '}',
    '',
  ].join('\n')
}

/** Parses the rules from a table file or from the output of `nft list table`. Skips rules without a comment. */
export function readTable(text: string): NftRule[] {
  let chain = ''
  return text.split('\n').flatMap((line) => {
    const opened = /^\s*chain (\S+) \{/.exec(line)?.[1]
    if (opened !== undefined) chain = opened
    const [, rule, comment] = /^\s*(.+?) comment "([^"]*)"(?: # handle \d+)?$/.exec(line) ?? []
    return rule === undefined ? [] : [{ chain, rule, comment: comment! }]
  })
}

/** Returns the rules with `wanted` replacing the rule that has the same comment, or appended to its chain. */
export function withRule(rules: readonly NftRule[], wanted: NftRule): NftRule[] {
  const at = rules.findIndex((rule) => rule.comment === wanted.comment && rule.chain === wanted.chain)
  const others = rules.filter((rule) => rule.comment !== wanted.comment)
  if (at < 0) return [...others, wanted]
  const before = rules.slice(0, at).filter((rule) => rule.comment !== wanted.comment).length
  return others.toSpliced(before, 0, wanted)
}
