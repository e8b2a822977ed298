import { closeSync, readSync } from 'node:fs'
import { isAbsolute, resolve } from 'node:path'
import { Readable } from 'node:stream'
import { openSync, readFileSync } from '../disk.js'
import { type Diagnostic, formatDiagnostic, InputError } from '../errors.js'
import type { Compiled, Scope } from '../expression/compiled.js'
import { compileTemplate } from '../expression/index.js'
import { compileJinjaFile } from '../expression/jinja/compile.js'
import { isJinjaTemplate } from '../expression/template/file.js'
import { type Controller, ModuleFailure, type RenderOptions } from '../modules/kit/module.js'
import { dialectOf } from '../playbook/dialect.js'
import type { Task } from '../playbook/plays.js'
import { hasTextTags, refusalOfTag } from '../playbook/read/language/text-tags.js'
import { isGuessedJinja } from '../playbook/read/language.js'
import { shippedNeighbourPath } from '../playbook/read/role/neighbour.js'
import { searchFolders } from '../playbook/read/search.js'
import { isVaulted } from '../secrets/vault/envelope.js'
import { formatPosition, type SourceFile } from '../source.js'
import { fileMemo } from '../syntax/file-memo.js'
import type { Files } from '../syntax/files.js'
import { type IncludedVars, readIncludedVars, type VarsRequest } from '../vars/include.js'
import { type Digests, digestOf } from './digests.js'
import { createSharedReads } from './host/shared-reads.js'
import { withTemplateNames } from './variables/template.js'

/** Gives modules access to files on the controller. Caches templates and variables until their files change. */
export interface ControllerFactory {
  for(task: Task, playbookDir: string, scope: Scope): Controller
  /** Reads variable files for `include_vars`. @throws ModuleFailure listing the errors in the files */
  variables(request: VarsRequest, task: Task, playbookDir: string): IncludedVars
}

/** @param secretValues the texts in the variables that are declared as secret */
export function createControllers(
  files: Files,
  digests: Digests,
  secretValues: ReadonlySet<string>,
): ControllerFactory {
  const { decryption: ofFiles } = files
  const decryption = ofFiles && { ...ofFiles, variables: () => [...ofFiles.variables(), ...secretValues] }
  const compiled = fileMemo<Compiled>(files)
  const included = fileMemo<IncludedVars>(files)
  const template = (path: string, syntax: Syntax, isTaskInJinja: boolean): Compiled =>
    compiled(JSON.stringify([path, syntax, isTaskInJinja]), (trackedFiles) =>
      compileFile(path, trackedFiles, syntax, isTaskInJinja),
    )
  const encrypted: NonNullable<Controller['encrypted']> = {
    // Read synchronously, so that the script that needs the content is sent together with those of other tasks.
    readFile: async (path) => readFileSync(path),
    stream: createSharedReads(),
    digest: digests,
  }

  return {
    variables(request, task, playbookDir) {
      const folders = searchFolders('vars', task, playbookDir)
      return included(JSON.stringify([request, folders]), (trackedFiles) =>
        readVariables(request, folders, trackedFiles),
      )
    },
    for: (task, playbookDir, scope) => ({
      find: (kind, path) => findFile(kind, path, task, playbookDir, files),
      readFile: async (path) => readDecrypted(path, files) ?? encrypted.readFile(path),
      stream(path) {
        const content = readDecrypted(path, files)
        return content ? Readable.from([content]) : encrypted.stream(path)
      },
      digest(path) {
        const content = readDecrypted(path, files)
        return content ? Promise.resolve(digestOf(content)) : encrypted.digest(path)
      },
      isSecret: isVaultFile,
      decryption,
      encrypted,
      outputDirectory: dialectOf(task.span).fetchesBesidePlaybook ? playbookDir : undefined,
      render(path, { syntax = {}, src, dest } = {}) {
        if (isGuessedJinja(task.span.file)) refuseTextTags(files.read(path), task, scope)
        const prefersJinja = path.endsWith('.j2') || dialectOf(task.span).rendersFilesAsJinja
        return String(
          template(path, syntax, dialectOf(task.span).rendersFilesAsJinja).evaluate(
            prefersJinja ? withTemplateNames(scope, path, { src, dest }) : scope,
          ),
        )
      },
    }),
  }
}

function readVariables(request: VarsRequest, folders: readonly string[], files: Files): IncludedVars {
  const found: Diagnostic[] = []
  const vars = readIncludedVars(request, folders, files, (diagnostic) => found.push(diagnostic))
  const errors = found.filter((diagnostic) => diagnostic.severity !== 'warning')
  if (errors.length > 0) throw new ModuleFailure(errors.map(formatDiagnostic).join('\n'))
  return vars
}

function findFile(
  kind: 'files' | 'templates',
  path: string,
  task: Task,
  playbookDir: string,
  files: Files,
): string {
  const exists = (candidate: string): boolean => files.isFile(candidate) || files.isDirectory(candidate)
  const home = process.env.HOME ?? ''
  const expanded = path.startsWith('~/') ? resolve(home, path.slice(2)) : path
  const folders = isAbsolute(expanded) ? ['/'] : searchFolders(kind, task, playbookDir)
  const found = folders.map((dir) => resolve(dir, expanded)).find(exists)
  if (found) return found
  const shipped = shippedNeighbourPath(path, task, files)
  if (shipped && exists(shipped)) return shipped
  throw new ModuleFailure(
    isAbsolute(expanded)
      ? `no such file on the controller: ${expanded}`
      : `no file '${path}' in ${folders.join(', ')}`,
  )
}

/** Repeats the check before the run, which cannot see a template whose name is computed. */
function refuseTextTags(file: SourceFile | undefined, { span }: Task, scope: Scope): void {
  if (!file || !hasTextTags(file)) return
  const defined = new Set(scope.names())
  const refusal = refusalOfTag(
    { text: file.text, span },
    (name) => defined.has(name),
    `the template ${file.path}`,
  )
  if (refusal) throw new ModuleFailure(refusal.message, {}, refusal.hint)
}

type Syntax = NonNullable<RenderOptions['syntax']>

function compileFile(path: string, files: Files, syntax: Syntax, isTaskInJinja: boolean): Compiled {
  const diagnostics: Diagnostic[] = []
  const found = files.read(path)
  if (!found) throw new ModuleFailure(`no such template: ${path}`)
  // `compileTemplate` caches by object identity. Passing a copy makes it read the included templates again.
  const file = !isJinjaTemplate(found, false) && found.text.includes('include') ? { ...found } : found
  files.adopt?.(file)
  const report = (diagnostic: Diagnostic) => void diagnostics.push(diagnostic)
  const isInJinja = Object.keys(syntax).length > 0 || isJinjaTemplate(file, isTaskInJinja)
  const compiled = isInJinja
    ? compileJinjaFile(file, report, syntax)
    : compileTemplate(file, report, { files })
  if (compiled) return compiled
  const [first] = diagnostics
  if (!first) throw new InputError([{ code: 'template', message: `cannot read the template ${path}` }])
  const at = first.span ? `${formatPosition(first.span)}: ` : ''
  throw new ModuleFailure(`${at}${first.message}`, {}, first.hint)
}

function isVaultFile(path: string): boolean {
  const start = Buffer.alloc(64)
  const file = openSync(path, 'r')
  try {
    readSync(file, start)
  } finally {
    closeSync(file)
  }
  return isVaulted(start.toString())
}

/** Decrypts an ansible-vault file, since hosts receive the plain text, as in Ansible. Returns undefined for other files. */
const readDecrypted = (path: string, files: Files): Buffer | undefined =>
  isVaultFile(path) ? files.openVaulted?.(path, readFileSync(path, 'utf8')) : undefined
