import { metaActions } from '../../runner/playbook/plays.js'
import { type KeywordContext, supported, unsupportedKeywords } from '../../runner/playbook/read/keywords.js'
import { keywordSchema } from '../../runner/schema/keywords.js'

const places: readonly KeywordContext[] = [
  'play',
  'import_playbook',
  'block',
  'apply',
  'task',
  'handler',
  'role',
  'loop_control',
]

/** Renders docs/keywords.md: the meaning and allowed places of each keyword, and the unsupported Ansible keywords. */
export function keywordsPage(): string {
  const names = [...new Set(places.flatMap((place) => [...supported[place]]))].sort()
  const rows = names.map((name) => {
    const allowed = places.filter((place) => supported[place].has(name))
    return `| \`${name}\` | ${keywordSchema(name).description} | ${allowed.join(', ')} |`
  })
  return `# Keywords

Keywords have the same meaning as in Ansible ([exceptions](ansible-differences.md)). Unknown keywords are reported before the run.
A setting such as \`become\` or \`notify\` may read the item of a loop. With the value \`omit\`, it counts as not written.
\`npm run docs\` writes this page.

| keyword | meaning | allowed in |
|---|---|---|
${rows.join('\n')}

*apply* means the argument \`apply\` of \`include_tasks\` and \`include_role\`: its keywords apply to the included tasks. Keywords that would have
no effect on an import or include are errors.

With \`strategy: free\` and \`host_pinned\`, \`run_once\` and \`max_fail_percentage\` are errors, because hosts do not wait for each other.

\`meta\` can be ${metaActions.map((action) => `\`${action}\``).join(', ')}.

## Not supported
These keywords of Ansible are errors.

| keyword | use instead |
|---|---|
${[...unsupportedKeywords].map(([name, reason]) => `| \`${name}\` | ${reason} |`).join('\n')}
`
}
