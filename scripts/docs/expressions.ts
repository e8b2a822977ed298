import { helpers } from '../../runner/expression/index.js'

/** Renders docs/expressions.md: the syntax of expressions and templates, and all helpers. */
export function expressionsPage(): string {
  const rows = helpers.map(({ signature, doc }) => `| \`${signature}\` | ${doc.replaceAll('|', '\\|')} |`)
  return `# Expressions and templates

Expressions are JavaScript. \`npm run docs\` writes this page.

- **Conditions.** \`when\`, \`changed_when\`, \`failed_when\`, \`until\`, \`break_when\` and \`that\` are expressions without a tag. Their value must be
  true or false: \`when: facts.os.family === 'debian'\`.
- **Texts.** Elsewhere, except in \`var\` of \`debug\`, write expressions in tags: \`name: Install k3s <%= k3s_version %>\`. If a text is a single tag, the value keeps its
  type, for example a list.
- **Template files** are EJS (\`templates/*.ejs\`): \`<%= value %>\` prints a value, and \`<% … %>\` contains statements. Nothing is escaped. Printing an
  undefined value, null or an object is an error.
- **Optional variables.** Variables that nothing defines are reported before the run, except in files that are read during it. For a variable that may be undefined, write
  \`vars.k3s_token ?? 'none'\`, and for another host \`hostvars[host].k3s_token ?? 'none'\`. The value \`omit\` removes an argument of a module.
- **Variables are evaluated first.** In \`ready && names.length > 0\`, an error in the definition of \`names\` fails the task even if \`ready\` is false.
  \`vars.names\` is evaluated only when it is reached, and so are the later conditions of a list.
- **Data is never code.** Expressions in output of hosts, in \`-e\` (without \`--template-extra-vars\`), in answers or in the result of a function are not evaluated.
- **JavaScript.** \`Object\`, \`Array\`, \`String\`, \`Number\`, \`Math\`, \`JSON\`, \`RegExp\`, \`Date\`, \`Set\` and \`Map\` are available; \`process\`,
  \`require\` and \`import\` are not.

## Helpers
| helper | description |
|---|---|
${rows.join('\n')}

Roles [add functions](role-code.md). These of the shipped roles are public:

| function | description |
|---|---|
| \`k3sArgs(text)\` | Join k3s arguments that are written on several lines with a backslash at the end of each. |
| \`k3sFlags(text)\` | Convert k3s arguments to the settings that config.yaml would have. |
| \`k3sEnvironment(lines, direct)\` | The lines of the environment file of k3s, from lines NAME=value. If they set a proxy, NO_PROXY is added for addresses that need none. |
| \`k3sUrl(address, port)\` | The URL of a k3s server. IPv6 addresses get brackets. |

## From Jinja
| Jinja | JavaScript |
|---|---|
| \`x \\| default('none')\` | \`vars.x ?? 'none'\`, which also replaces null |
| \`x is defined\` | \`vars.x !== undefined\` |
| \`a \\| combine(b, recursive=true)\` | \`combine(a, b)\` |
| \`x \\| to_json\`, \`from_yaml\`, \`b64encode\`, \`hash('sha256')\` | \`toJson(x)\` (without blanks), \`fromYaml(x)\`, \`b64encode(x)\`, \`sha256(x)\` |
| \`list \\| map(attribute='name') \\| list\` | \`list.map(item => item.name)\` |
| \`list \\| selectattr('up') \\| list\` | \`list.filter(item => item.up)\` |
| \`list \\| join(', ')\`, \`length\`, \`first\` | \`list.join(', ')\`, \`list.length\`, \`list[0]\` |
| \`a.version is version('1.30', '>=')\` | \`versionCompare(a.version, '1.30') >= 0\` |
| \`lookup('env', 'HOME')\` | \`env('HOME', '')\` |
| \`lookup('file', 'x')\` | \`readFile(playbook_dir + '/x').trimEnd()\` |
| \`x \\| ipaddr(net)\` | \`cidrContains(net, x)\`, \`cidrHost(net, n)\`, \`cidrSubnet(net, prefix, n)\` |
`
}
