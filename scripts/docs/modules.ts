import { loadLibrary } from '../../runner/library/load.js'
import { docMarkdown } from '../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../runner/modules/kit/module.js'
import { allModules } from '../../runner/modules/library.js'
import { moduleAliases } from '../../runner/modules/registry.js'
import { directiveDocs } from '../../runner/plan/read/directives.js'
import { diskFiles } from '../../runner/syntax/files.js'

/** Renders docs/modules.md from the schemas of all modules. */
export function modulesPage(): string {
  const library = loadLibrary({ cwd: import.meta.dirname, files: diskFiles() })
  const all = [...allModules(library), ...directiveDocs] as unknown[] as AnyModule[]
  const sorted = all
    .filter(({ doc }) => !doc.summary.startsWith('Former name of '))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  const aliases = (name: string) =>
    Object.keys(moduleAliases).filter((alias) => moduleAliases[alias] === name)
  return `# Modules

Modules have the names and arguments of their Ansible counterparts. Unknown and unsupported arguments are reported before any
task runs. \`tsplay doc MODULE\` prints the same reference in the terminal.

All file paths are on the host unless stated otherwise. Text in files is UTF-8; other bytes are kept.

## Tested with
Modules are tested over SSH on hosts whose \`/bin/sh\` is dash, bash and busybox. Package managers and OpenRC are the real programs:
apt, dnf, zypper, pacman, rpm and OpenRC from the packages of Debian, and apk 3.0 if \`TSPLAY_LAB_APK=1\` is set. For apk 2.14, only the parsing
of its output and database is tested. SELinux contexts are tested with \`matchpathcon\` and \`chcon\`, but not on a kernel that enforces SELinux.

## Modules
${indexOf(sorted.filter(({ name }) => !ofRoles(name)))}

### Modules of the cluster roles
The playbooks and roles of tsplay use these modules. Their arguments may change in any release.

${indexOf(sorted.filter(({ name }) => ofRoles(name)))}

${sorted.map((module) => docMarkdown(module, aliases(module.name))).join('\n')}`
}

const ofRoles = (name: string): boolean => /^(k3s|kube)_/.test(name)

const indexOf = (modules: readonly AnyModule[]): string =>
  modules.map(({ name, doc }) => `- [${name}](#${name}): ${doc.summary}`).join('\n')
