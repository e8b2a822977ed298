import { basename, dirname } from 'node:path'
import { globIn } from '../../../glob.js'
import { controller } from '../controller.js'
import { checkOptions } from '../library/define.js'
import { ansibleDelimiters, JinjaSyntaxError } from '../parse/delimiters.js'
import { readTemplate } from '../run/template.js'
import { toText } from '../values/text.js'
import { fail, isMapping, type Mapping, toMapping, Undefined, ValueError } from '../values/values.js'
import { flag, type LookupContext, type Lookups, lookup, lookupWithInlineOptions } from './define.js'
import { iniOptions, iniValues } from './ini.js'
import { candidates, findFile, readClearText, readSopsText } from './read.js'

const locate = (context: LookupContext, subfolder: string, name: unknown): string =>
  findFile(context.folders, [subfolder], toText(name)) ?? fail(`lookup: there is no file ${toText(name)}`)

const read = (context: LookupContext, subfolder: string, name: unknown): string =>
  readClearText(locate(context, subfolder, name), context.keyring)

function stripText(text: string, { lstrip, rstrip = true }: Mapping): string {
  const rest = flag(lstrip) ? text.trimStart() : text
  return flag(rstrip) ? rest.trimEnd() : rest
}

const syntaxOptions = Object.keys(ansibleDelimiters).filter((name) => name !== 'hasEscapes')

/** Lookups that read files on the controller. */
export const fileLookups: Lookups = {
  file: lookup('lstrip rstrip', (terms, options, at) =>
    terms.map((name) => stripText(read(at, 'files', name), options)),
  ),
  fileglob: lookup('', (terms, _, at) =>
    terms.flat(1).flatMap((pattern) => matchingFiles(toText(pattern), at)),
  ),
  first_found: lookup('files paths skip', firstFound),
  ini: lookupWithInlineOptions(iniOptions, (key, options, at) =>
    iniValues(read(at, 'files', options.file ?? 'ansible.ini'), key, options),
  ),
  'community.sops.sops': lookup('rstrip output_type', (terms, options, at) => {
    const type = options.output_type === undefined ? undefined : toText(options.output_type)
    return terms.map((name) => stripText(readSopsText(locate(at, 'files', name), at.keyring, type), options))
  }),
  // convert_data and jinja2_native are accepted but ignored, as in ansible-core 2.19.
  template: lookup(
    `template_vars convert_data jinja2_native ${syntaxOptions.join(' ')}`,
    (terms, options, at) => terms.map((name) => renderTemplate(toText(name), options, at)),
  ),
  unvault: lookup('', (terms, _, at) => terms.map((name) => read(at, 'files', name))),
}

function renderTemplate(name: string, options: Mapping, at: LookupContext): string {
  const syntax = syntaxOptions
    .filter((key) => key in options)
    .map((key) => [
      key,
      key.endsWith('_blocks') ? flag(options[key]) : toText(options[key]) || fail(`lookup: ${key} is empty`),
    ])
  const context = options.template_vars ? at.withVariables(toMapping(options.template_vars)) : at.context
  try {
    return toText(readTemplate(read(at, 'templates', name), Object.fromEntries(syntax)).render(context) ?? '')
  } catch (error) {
    throw error instanceof JinjaSyntaxError ? new ValueError(`${name}: ${error.message}`) : error
  }
}

/** Returns the matches in the first directory that has any. As in Ansible, only the last path component is a glob. */
function matchingFiles(pattern: string, { folders, subfolders = ['files'] }: LookupContext): string[] {
  for (const folder of candidates(folders, subfolders, dirname(pattern))) {
    const found = globIn(folder, basename(pattern)).filter((path) => controller.kindOf(path) === 'file')
    if (found.length > 0) return found
  }
  return []
}

/** Implements `first_found`. Each term is a file name or `{ files, paths, skip }`. */
function firstFound(terms: readonly unknown[], given: Mapping, context: LookupContext): string[] {
  const { folders, subfolders = ['vars', 'templates', 'files', 'tasks'] } = context
  const all = terms.flat(Number.POSITIVE_INFINITY)
  const shared: Mapping = Object.assign({}, given, ...all.filter(isMapping).filter((term) => !term.files))
  const searches = [...all.map((term) => (isMapping(term) ? term : { files: term })), {}].map(
    (termOptions): Mapping => ({ ...shared, ...termOptions }),
  )
  const names = searches.flatMap((search) => {
    checkOptions('first_found', search, ['files', 'paths', 'skip'])
    const [files, paths] = [namesIn(search.files, /[,;]/), namesIn(search.paths, /[,:;]/)]
    return paths.length === 0
      ? files
      : paths.flatMap((path) => files.map((file) => (file.startsWith('/') ? file : `${path}/${file}`)))
  })
  for (const name of names) {
    const found = findFile(folders, subfolders, name)
    if (found) return [found]
  }
  return searches.some(({ skip }) => flag(skip))
    ? []
    : fail(`none of these files exists: ${names.join(', ')}`)
}

const namesIn = (value: unknown, separator: RegExp): string[] =>
  [value ?? []]
    .flat(Number.POSITIVE_INFINITY)
    .flatMap((each) => (each instanceof Undefined ? [] : toText(each).split(separator)))
    .filter(Boolean)
