import { readdirSync } from 'node:fs'
import { loadLibrary } from '../../runner/library/load.js'
import { controlModules } from '../../runner/modules/control/index.js'
import { docMarkdown } from '../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../runner/modules/kit/module.js'
import { allModules } from '../../runner/modules/library.js'
import { moduleAliases, modules } from '../../runner/modules/registry.js'
import { directiveDocs } from '../../runner/playbook/read/directives.js'
import { diskFiles } from '../../runner/syntax/files.js'

/** The title of each subject's page. All but the last are folders of runner/modules/. */
const titles = {
  commands: 'Commands',
  files: 'Files',
  packages: 'Packages',
  services: 'Services',
  system: 'Users and system settings',
  disks: 'Disks',
  network: 'Network',
  firewall: 'Firewalls',
  databases: 'Databases',
  facts: 'Facts',
  control: 'Control of a run',
  kubernetes: 'Kubernetes and Helm',
} as const
type Subject = keyof typeof titles
const subjects = Object.keys(titles) as Subject[]

const pathOf = (subject: Subject): string => `modules/${subject}.md`

const hasSource = (folder: string, name: string): boolean =>
  readdirSync(new URL(`../../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' }).some(
    (file) => `/${file.replaceAll('-', '_')}`.endsWith(`/${name}.ts`),
  )

/** The private modules of the roles have no subject, and no page. */
function subjectOf(name: string): Subject | undefined {
  if (name in controlModules || directiveDocs.some((each) => each.name === name)) return 'control'
  if (!(name in modules)) return hasSource('roles/kube_common/library', name) ? 'kubernetes' : undefined
  const folder = subjects.slice(0, -1).find((subject) => hasSource(`runner/modules/${subject}`, name))
  if (!folder) throw new Error(`the module ${name} has no file of its name in a folder of runner/modules`)
  return folder
}

/** Renders docs/modules.md, which is the index, and a page for each subject, from the schemas of all modules. */
export function modulePages(): Record<string, () => string> {
  const library = loadLibrary({ cwd: import.meta.dirname, files: diskFiles() })
  const all = ([...allModules(library), ...directiveDocs] as unknown[] as AnyModule[])
    .filter(({ doc }) => !doc.summary.startsWith('Former name of '))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((module) => ({ module, subject: subjectOf(module.name) }))
  const modulesFor = (subject: Subject) =>
    all.filter((each) => each.subject === subject).map(({ module }) => module)
  return Object.fromEntries([
    [
      'docs/modules.md',
      () => [introduction, ...subjects.map((each) => indexOf(each, modulesFor(each)))].join('\n'),
    ],
    ...subjects.map((each) => [`docs/${pathOf(each)}`, () => subjectPage(each, modulesFor(each))]),
  ])
}

const introduction = `# Modules

Modules have the names and arguments of their Ansible counterparts. Unknown and unsupported arguments are reported before any
task runs. \`tsplay doc MODULE\` prints the same reference in the terminal.
The shipped roles also have private modules, whose arguments may change in any release.

All file paths are on the host unless stated otherwise. Text in files is UTF-8; other bytes are kept.

## Tested with
Modules are tested over SSH on hosts whose \`/bin/sh\` is dash, bash and busybox. Package managers and OpenRC are the real programs:
apt, dnf, zypper, pacman, rpm and OpenRC from the packages of Debian, and apk 3.0 if \`TSPLAY_LAB_APK=1\` is set. For apk 2.14, only the parsing
of its output and database is tested. SELinux contexts are tested with \`matchpathcon\` and \`chcon\`, but not on a kernel that enforces SELinux.
`

function indexOf(subject: Subject, listed: readonly AnyModule[]): string {
  const lines = listed.map(({ name, doc }) => `- [${name}](${pathOf(subject)}#${name}): ${doc.summary}`)
  return `## ${titles[subject]}\n${lines.join('\n')}\n`
}

function subjectPage(subject: Subject, listed: readonly AnyModule[]): string {
  const aliases = (name: string) =>
    Object.keys(moduleAliases).filter((alias) => moduleAliases[alias] === name)
  const sections = listed.map((module) => docMarkdown(module, aliases(module.name)))
  return `# ${titles[subject]}\n\n[All modules](../modules.md)\n\n${sections.join('\n')}`
}
