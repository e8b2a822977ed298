const setting = String.raw`(?:[\w-]*(?:token|secret|passw(?:or)?d|credentials?|(?:api|access|secret|private)[-_]?key)|vpn-auth|authorization)`
const variable = String.raw`\w*(?:TOKEN|SECRET|PASS|CREDENTIAL|AUTH|KEY)\w*(?<!_FILE)`
const assigned = String.raw`(?:${setting}|(?<![\w-])${variable})=`
const word = String.raw`(?:"[^"\n]*"|'[^'\n]*'|[^\s\\]\S*)`

/** `diff_mask` patterns that match secrets in YAML, units and scripts, including their comments. */
export const secretPatterns: readonly string[] = [
  // A value in YAML may continue on indented lines.
  String.raw`(?<=(?<![\w-])${setting}\+?["']?[ \t]*:[ \t]*)(?![ \t]).*(?:\n[ \t]+.*)*`,
  // kubeadm arguments are name/value pairs.
  String.raw`(?<=name: ["']?${setting}["']?,?\s+value: ).*`,
  String.raw`(?<="[^"\s]*${assigned})[^"\n]+|(?<='[^'\s]*${assigned})[^'\n]+|(?<=^[ \t]*- \S*${assigned}).+`,
  String.raw`(?<=${assigned})(?!\*\*\*["'])${word}`,
  // The k3s installer puts each argument on a separate line.
  String.raw`(?<=[\s"'](?:--${setting}|-t)["']?[\s\\]+)${word}`,
  String.raw`(?<=:\/\/[^\/\s:]*:)\S*(?=@)|(?<=[\s="'][^\/\s:@]+:)[^\s\/]\S*(?=@(?!sha256:))`,
]

export const maskText = (text: string): string =>
  secretPatterns.reduce((shown, source) => shown.replace(new RegExp(source, 'gim'), '***'), text)
