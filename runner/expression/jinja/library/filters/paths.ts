import { posix } from 'node:path'
import { toText } from '../../values/text.js'
import { toList } from '../../values/values.js'
import { type Definition, define, defineVolatile } from '../define.js'

const { isAbsolute, normalize, relative } = posix

/** Path filters with the semantics of Python's `os.path`. */
export const pathFilters: Readonly<Record<string, Definition>> = {
  basename: define('', (value) => /[^/]*$/.exec(toText(value))![0]),
  commonpath: define('', (value) => {
    const paths = toList(value).map((path) => toText(path).split('/'))
    const [first = []] = paths
    const differs = first.findIndex((part, index) => paths.some((path) => path[index] !== part))
    return (
      first.slice(0, differs < 0 ? undefined : differs).join('/') ||
      (toText(toList(value)[0]).startsWith('/') ? '/' : '')
    )
  }),
  dirname: define('', (value) => {
    const head = toText(value).replace(/[^/]*$/, '')
    return /^\/*$/.test(head) ? head : head.replace(/\/+$/, '')
  }),
  expanduser: define('', (value, { host }) => toText(value).replace(/^~(?=\/|$)/, host.controller.home)),
  expandvars: define('', (value, { host }) =>
    toText(value).replace(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (written, a?: string, b?: string) => host.controller.environment(a ?? b!) ?? written,
    ),
  ),
  fileglob: defineVolatile('', (value, { host }) =>
    host.controller.glob(toText(value)).filter((path) => host.controller.kindOf(path) === 'file'),
  ),
  normpath: define('', (value) => normalize(toText(value)).replace(/(?<=.)\/$/, '')),
  path_join: define('', (value) =>
    (typeof value === 'string' ? [value] : toList(value))
      .map(toText)
      .reduce((path, part) =>
        isAbsolute(part) ? part : path === '' || path.endsWith('/') ? path + part : `${path}/${part}`,
      ),
  ),
  realpath: defineVolatile('', (value, { host }) => host.controller.realPath(toText(value))),
  relpath: define('start', (value, given) => relative(given.text('start', '.'), toText(value)) || '.'),
  splitext: define('', (value) => {
    const [, root, extension] = /^(.*?(?:^|\/)\.*[^/]*?)(\.[^./]*)?$/s.exec(toText(value))!
    return [root, extension ?? '']
  }),
  win_basename: define('', (value) => /[^/\\]*$/.exec(toText(value))![0]),
  win_dirname: define('', (value) => toText(value).replace(/[/\\]+[^/\\]*$/, '')),
}
