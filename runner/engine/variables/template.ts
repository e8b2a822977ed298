import { hostname } from 'node:os'
import { statSync } from '../../disk.js'
import { EvaluationError, type Scope } from '../../expression/compiled.js'
import { defaultPrefix } from '../../expression/javascript/names.js'
import { compileJinja } from '../../expression/jinja/compile.js'
import { formatTime } from '../../expression/jinja/library/dates/format.js'
import { beforeImpure } from '../../expression/purity.js'
import { markVolatile } from '../../expression/variable-cache.js'
import { loginName } from '../../transport/login.js'

const timeOf = (date: Date): string => date.toISOString().replace('T', ' ').replace(/Z$/, '000')

/** The `src` and `dest` arguments, as the task passes them. */
interface TemplateTask {
  readonly src?: string | undefined
  readonly dest?: string | undefined
}

/** Ansible's `template_*` variables, computed from the template's path. */
const variables: Readonly<Record<string, (path: string, task: TemplateTask) => unknown>> = {
  template_path: (path, { src }) => src ?? path.replace(/^.*\/templates\//, ''),
  template_fullpath: (path) => path,
  template_destpath: (_, { dest }) => dest ?? null,
  template_host: () => hostname(),
  template_uid: ownerOf,
  template_mtime: (path) => timeOf(statSync(path).mtime),
  template_run_date: () => timeOf(new Date()),
}

const managedName = `${defaultPrefix}ansible_managed`
const fields: Readonly<Record<string, string>> = {
  '{{': '{',
  '}}': '}',
  '{file}': '{{ template_path }}',
  '{host}': '{{ template_host }}',
  '{uid}': '{{ template_uid }}',
}

/** Expands `ansible_managed` from ansible.cfg: as a Python format, then with strftime on the file's mtime, then as Jinja. */
function managedText(setting: string, path: string, scope: Scope): unknown {
  markVolatile()
  const formatted = setting.replace(/\{\{|\}\}|\{(?:file|host|uid)\}/g, (field) => fields[field]!)
  const text = formatTime(statSync(path).mtime, formatted, false)
  const span = { file: { path: 'ansible_managed', text }, start: 0, end: text.length }
  const compiled = compileJinja(text, span, ({ message }) => {
    throw new EvaluationError(`ansible_managed in ansible.cfg: ${message}`)
  })
  return compiled!.evaluate(scope)
}

/** Returns the name of the file's owner if it is root or the current user, otherwise the UID. */
function ownerOf(path: string): string | number {
  const { uid } = statSync(path)
  return uid === 0 ? 'root' : uid === process.getuid?.() ? loginName() : uid
}

/** Adds the `template_*` variables to a scope. Existing variables with the same names take precedence. */
export function withTemplateNames(scope: Scope, path: string, task: TemplateTask): Scope {
  return {
    names: () => scope.names(),
    effects: scope.effects,
    functions: scope.functions,
    ...(scope.withValues && {
      withValues: (values) => withTemplateNames(scope.withValues!(values), path, task),
    }),
    remember: (key, compute) => scope.remember?.(key, compute),
    lookup(name) {
      const found = scope.lookup(name)
      if (name === managedName && typeof found?.value === 'string' && /[{%]/.test(found.value))
        return { value: managedText(found.value, path, this) }
      if (found || !Object.hasOwn(variables, name)) return found
      markVolatile()
      if (name === 'template_run_date') beforeImpure(scope, 'volatile')
      return { value: variables[name]!(path, task) }
    },
  }
}
