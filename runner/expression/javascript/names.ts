/** The JavaScript globals that expressions and templates may use. None of them performs I/O. */
export const allowedGlobals: ReadonlySet<string> = new Set([
  ...[
    'Array',
    'BigInt',
    'Boolean',
    'Date',
    'Error',
    'JSON',
    'Map',
    'Math',
    'Number',
    'Object',
    'RegExp',
    'Set',
  ],
  ...['String', 'TypeError', 'URL', 'URLSearchParams', 'Infinity', 'NaN', 'undefined'],
  ...['decodeURI', 'decodeURIComponent', 'encodeURI', 'encodeURIComponent'],
  ...['isFinite', 'isNaN', 'parseFloat', 'parseInt', 'structuredClone'],
])

/** Node.js and JavaScript globals that users may try, and that are rejected with a specific error. */
const forbiddenGlobals: ReadonlySet<string> = new Set([
  ...['eval', 'Function', 'arguments', 'process', 'require', 'module', 'exports', 'global', 'globalThis'],
  ...['Buffer', 'console', 'fetch', 'Promise', 'Proxy', 'Reflect', 'Symbol', 'WebAssembly', 'Worker'],
  ...['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'],
  ...['queueMicrotask', '__dirname', '__filename'],
])

/** Names used by the code that EJS generates. A variable with one of these names would break that code. */
export const templateNames: ReadonlySet<string> = new Set([
  ...['__append', '__line', '__lines', '__locals', '__output', '__filename'],
  ...['escapeFn', 'include', 'locals', 'rethrow'],
])

/** The reserved words of strict-mode JavaScript. */
const javascriptWords: ReadonlySet<string> = new Set(
  (
    'await break case catch class const continue debugger default delete do else enum export extends false finally ' +
    'for function if implements import in instanceof interface let new null package private protected public return ' +
    'static super switch this throw true try typeof var void while with yield'
  ).split(' '),
)

/** The name of the object that contains all variables. `vars.NAME` is `undefined` if NAME is not defined. */
export const varsName = 'vars'
/** The name of the object that contains each host's variables. Reads are tracked per variable. */
export const hostVarsName = 'hostvars'
/** The scope key of a user variable named `facts`, which Jinja files may set. The key `facts` is the host's facts. */
export const ownFactsName = 'facts (variable)'

/** The prefix of the scope keys for the defaults of Ansible variables. Only Jinja reads them, if the variable is unset. */
export const defaultPrefix = 'default of '

/** Returns an error message if expressions may not use this global. */
export function forbiddenGlobalMessage(name: string): string | undefined {
  if (!forbiddenGlobals.has(name)) return undefined
  return `${name} cannot be used here: expressions see variables and facts, not the program that runs them`
}

/**
 * Returns the reason why a variable name is invalid, or `undefined` if it is valid. Variables are JavaScript identifiers,
 * so reserved words, globals, template internals and helper names are not available.
 */
export function variableNameProblem(name: string, helpers: ReadonlySet<string>): string | undefined {
  if (!/^[A-Za-z_][A-Za-z0-9_]*$/.test(name))
    return 'use letters, digits and _, and do not begin with a digit'
  if (javascriptWords.has(name)) return `${name} is reserved in JavaScript`
  if (helpers.has(name)) return `${name} is the name of a helper`
  if (templateNames.has(name)) return `${name} is reserved for templates`
  if (name === varsName) return 'vars is the object with all variables'
  if (allowedGlobals.has(name) || forbiddenGlobals.has(name))
    return `${name} is a built-in name of JavaScript`
  return undefined
}
