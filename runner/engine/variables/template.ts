import { statSync } from 'node:fs'
import { hostname } from 'node:os'
import type { Scope } from '../../expression/compiled.js'
import { beforeImpure } from '../../expression/purity.js'
import { markVolatile } from '../../expression/variable-cache.js'

const timeOf = (date: Date): string => date.toISOString().replace('T', ' ').replace(/Z$/, '000')

/** What Ansible's templates can name of themselves, by the path of the file. */
const variables: Readonly<Record<string, (path: string, dest: string | undefined) => unknown>> = {
  template_path: (path) => path.replace(/^.*\/templates\//, ''),
  template_fullpath: (path) => path,
  template_destpath: (_, dest) => dest ?? null,
  template_host: () => hostname(),
  template_uid: (path) => statSync(path).uid,
  template_mtime: (path) => timeOf(statSync(path).mtime),
  template_run_date: () => timeOf(new Date()),
}

/** A scope in which a template sees its own names, where no variable has them. */
export function withTemplateNames(scope: Scope, path: string, dest?: string): Scope {
  return {
    names: () => scope.names(),
    effects: scope.effects,
    functions: scope.functions,
    ...(scope.withValues && {
      withValues: (values) => withTemplateNames(scope.withValues!(values), path, dest),
    }),
    remember: (key, compute) => scope.remember?.(key, compute),
    lookup(name) {
      const found = scope.lookup(name)
      if (found || !Object.hasOwn(variables, name)) return found
      markVolatile()
      if (name === 'template_run_date') beforeImpure(scope, 'volatile')
      return { value: variables[name]!(path, dest) }
    },
  }
}
