import { toText } from '../expression/jinja/values/text.js'
import { isJinja } from '../expression/language.js'
import type { Span } from '../source.js'

/** What files in Jinja do, as in Ansible, and files in JavaScript do not. */
const jinja = {
  // Syntax
  /** Expressions and templates are Jinja. A compiled value does not list all the names that it reads. */
  hasJinjaSyntax: true,
  /** A template file is Jinja, whatever its name. */
  rendersFilesAsJinja: true,
  /** The value in `key=value` is text, with backslash escapes. */
  readsWordsAsText: true,
  /** A backslash between spaces is removed from a command. */
  dropsLoneBackslashes: true,
  /** A value becomes text as in Python: `True`, `None`, `['a']`. */
  printsAsPython: true,
  /** A flag, `serial` or `retries` without a value is off. */
  readsNullAsOff: true,
  /** `8.0` stays a float. */
  keepsFloats: true,
  /** After a loop, `ansible_failed_result.msg` is that of the loop, not of its first failed item. */
  rescuesWholeLoop: true,
  /** An empty `when:` is no condition. */
  allowsEmptyConditions: true,
  /** Keys without an effect are accepted, such as `poll` without `async`. */
  allowsIdleKeywords: true,
  /** An include takes `register`, `run_once` and a few other keywords of tasks. */
  allowsIncludeKeywords: true,
  /** `tags`, `gather_facts`, `order` and `strategy` may be templates. */
  computesStaticKeywords: true,
  /** Handlers may be in blocks. */
  allowsHandlerBlocks: true,
  /** `with_NAME` works for each lookup. */
  loopsOverLookups: true,

  // Checks before the run
  /** An error in a task or file that no host may need does not refuse the run. */
  defersErrors: true,
  /** An unknown handler, delegate, tag or source file is only a warning. */
  warnsOfUnknownNames: true,

  // Modules
  /** Arguments have Ansible's defaults and conversions. */
  convertsArguments: true,
  /** Another module replaces a native one if the project has its own, or if the arguments need it. */
  prefersPythonModules: true,
  /** Inner `module_defaults` of a module or group replace the outer ones. */
  replacesModuleDefaults: true,
  /** Results have Ansible's fields, and lack false flags such as `skipped`. */
  hasAnsibleResults: true,
  /** `var` of `debug` prints its error, and does not fail. */
  printsUndefinedVariables: true,
  /** A relative destination on the controller starts at the playbook. */
  fetchesBesidePlaybook: true,
  /** `async` is a time limit for a module that cannot detach. */
  awaitsAnyAsyncModule: true,
  /** In a real run, `check_mode: true` skips commands and the like. */
  skipsUncheckableModules: true,

  // Tasks
  /** `retries: 0` disables `until`. */
  ignoresUntilWithoutRetries: true,
  /** In a real run, a task with `check_mode: true` is retried like any other. */
  retriesPredictions: true,
  /** `failed_when` cannot excuse a failed expression, or a timeout of the last attempt. */
  limitsFailedWhen: true,
  /** `with_subelements` removes the list from its parent. */
  detachesSubelements: true,
  /** An item can read the registered result of the previous one. */
  registersEachItem: true,
  /** The variables and the failure of `run_once` also reach hosts that are not at the task. */
  runsOnceForWholeBatch: true,
  /** Hosts run an include together only with the same file and item; its handlers reach all hosts. */
  sharesIncludes: true,
  /** `notify` is evaluated before each item. If one item changes, the names of all are notified. */
  notifiesForAllItems: true,
  /** A delegated task evaluates `become`, `port` and their kind for its own host, and its `vars` apply to the connection. */
  delegatesWithTaskVariables: true,
  /** An include without a loop evaluates the keywords of its `apply`. */
  evaluatesApplyOnce: true,
  /** A keyword whose value Ansible misreads gives a warning. */
  warnsOfAnsibleFaults: true,
  /** Of several listeners with the same name, one runs. */
  runsOneListenerPerName: true,

  // Plays
  /** `ansible_play_hosts` and its kind gain added hosts, and lose ended ones. */
  hasLiveHostLists: true,
  /** Those lists ignore `order`. */
  listsHostsInInventoryOrder: true,
  /** A host that failed in an earlier play keeps its place in a batch. */
  batchesFailedHosts: true,
  /** A play gathers facts again if the host has changed. */
  regathersAfterChanges: true,
  /** The first host evaluates `end_play` and `end_batch` for all. */
  endsPlayOnFirstHost: true,
  /** A play that ends early skips pending `always` sections. */
  skipsAlwaysAtEndOfPlay: true,
  /** `vars_prompt` does not reuse the answer of an earlier play. */
  promptsInEachPlay: true,
  /** The `group_vars` of the command's first playbook do not apply to a later one. */
  ignoresVarsOfOtherPlaybooks: true,
  /** `hostvars` lacks the variables of the play. */
  hidesPlayFromHostvars: true,
  /** A handler that notifies itself runs again at the next flush. */
  letsHandlersNotifyThemselves: true,
  /** `when` of `import_playbook` does not apply to the play's handlers. */
  exemptsHandlersFromImportConditions: true,

  // Roles and imports
  /** The `vars` of a role entry or an import rank below those of its blocks. */
  hasAnsiblePrecedence: true,
  /** Each use of a role adds its handlers and public variables, when its include runs. */
  exportsWithEachUse: true,
  /** `private_role_vars` of ansible.cfg applies. */
  obeysPrivateRoleVars: true,
  /** Entries that differ only in a keyword such as `become` are duplicates. */
  mergesSimilarRoleEntries: true,
  /** The roles that a duplicate role imports still run. */
  runsImportsOfSkippedRoles: true,
  /** `ansible_parent_role_*` is defined only in a role that another role uses. */
  omitsEmptyParentLists: true,
}

/** The differences between the two languages. */
export type Dialect = Readonly<typeof jinja>

const javascript = Object.fromEntries(Object.keys(jinja).map((name) => [name, false])) as Dialect

export const dialects: Readonly<Record<'jinja' | 'javascript', Dialect>> = { jinja, javascript }

/** Returns the dialect of a place in a file. What no file has defined is in JavaScript's. */
export const dialectOf = (span: Pick<Span, 'file'> | undefined): Dialect =>
  span && isJinja(span.file) ? jinja : javascript

/** Converts a value to text, as a template of the dialect prints it. */
export const textIn = (dialect: Dialect, value: unknown): string =>
  dialect.printsAsPython ? toText(value) : String(value)
