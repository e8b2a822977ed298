import { readdirSync } from 'node:fs'
import { loadLibrary } from '../../runner/library/load.js'
import { controlModules } from '../../runner/modules/control/index.js'
import type { AnyModule } from '../../runner/modules/kit/module.js'
import { allModules } from '../../runner/modules/library.js'
import { modules } from '../../runner/modules/registry.js'
import { directiveDocs } from '../../runner/playbook/read/directives.js'
import { diskFiles } from '../../runner/syntax/files.js'

/** The title of each subject. All but the last are folders of runner/modules/. */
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

const hasSource = (folder: string, name: string): boolean =>
  readdirSync(new URL(`../../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' }).some(
    (file) => `/${file.replaceAll('-', '_')}`.endsWith(`/${name}.ts`),
  )

/** The private modules of the roles have no subject, and are not listed. */
function subjectOf(name: string): Subject | undefined {
  if (name in controlModules || directiveDocs.some((each) => each.name === name)) return 'control'
  if (name.startsWith('kube_')) return undefined
  if (!(name in modules)) return hasSource('roles/kube_common/library', name) ? 'kubernetes' : undefined
  const folder = subjects.slice(0, -1).find((subject) => hasSource(`runner/modules/${subject}`, name))
  if (!folder) throw new Error(`the module ${name} has no file of its name in a folder of runner/modules`)
  return folder
}

/** Renders docs/modules.md, the index of the public modules. */
export function modulesPage(): string {
  const library = loadLibrary({ cwd: import.meta.dirname, files: diskFiles() })
  const all = ([...allModules(library), ...directiveDocs] as unknown[] as AnyModule[])
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((module) => ({ module, subject: subjectOf(module.name) }))
  const sections = subjects.map((subject) => {
    const lines = all
      .filter((each) => each.subject === subject)
      .map(({ module }) => `- \`${module.name}\`: ${module.doc.summary}\n`)
    return `## ${titles[subject]}\n${lines.join('')}`
  })
  return [introduction, ...sections].join('\n')
}

const introduction = `# Modules

\`tsplay doc MODULE\` prints the arguments of a module, with examples. Modules have the names and arguments of their Ansible counterparts.
Paths are on the host unless stated otherwise. Text in files is UTF-8; other bytes are kept.
The shipped roles also have private modules, whose arguments may change in any version.
`
