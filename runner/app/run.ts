import { setMaxListeners } from 'node:events'
import { playbookSpelling, useSpelling } from '../advice.js'
import type { Run } from '../engine/context.js'
import { createDigests, type Digests } from '../engine/digests.js'
import { createConnections } from '../engine/host/connections.js'
import { playHosts } from '../engine/play/play.js'
import { type Answers, withInputErrors } from '../engine/prompts.js'
import { executeRun } from '../engine/run.js'
import { hostsIn } from '../engine/shard/split.js'
import { type Diagnostic, InputError, usage } from '../errors.js'
import type { Emit } from '../events.js'
import { type ExitCode, exitCodes, withLostOutput } from '../exit-codes.js'
import { clearPasswordHashes } from '../expression/jinja/library/password-hash.js'
import { isJinja } from '../expression/language.js'
import { vaultedFiles } from '../expression/vault.js'
import { localNames } from '../inventory/inventory.js'
import { splitPattern } from '../inventory/pattern.js'
import { shippedFolder } from '../library/shipped-folder.js'
import { hasOptionalGroups } from '../playbook/check/hosts.js'
import { loadPlan, type PlanOptions } from '../playbook/load.js'
import type { Plan, Play, Task } from '../playbook/plays.js'
import { listPlan } from '../playbook/select/list.js'
import { startAt } from '../playbook/select/start-at.js'
import { selectTags } from '../playbook/select/tags.js'
import { createPython, type Python } from '../python/index.js'
import { diagnosticText } from '../report/diagnostics.js'
import { createJournal } from '../report/journal.js'
import { createJsonlReporter, diagnosticEvent } from '../report/jsonl.js'
import { createRedactingEmit } from '../report/redact-events.js'
import { createRedactor } from '../secrets/redact.js'
import type { Keyring } from '../secrets/vault/keyring.js'
import { diskFiles, type Files } from '../syntax/files.js'
import { createTransport } from '../transport/index.js'
import { createRun } from './create-run.js'
import { withHints } from './hints.js'
import { createLogins, type Logins } from './logins.js'
import { nextCommand } from './next-command.js'
import { withExtraVars } from './options/extra-vars.js'
import type { AppOptions } from './options/options.js'
import { readKeyring } from './options/vault-keys.js'
import { createReporter, journalOf, openLog, openReports, openRunJournal } from './outputs.js'
import type { Interceptor, Loaded } from './plan/predict.js'
import type { ProcessContext } from './process-context.js'
import { askTerminal, createAsk, mayAsk } from './prompt.js'
import { pythonNotice } from './python-notice.js'
import { targetsOf } from './questions/targets.js'
import { withoutResult, withResult } from './result.js'
import { resumeMessage, withRemainingHosts } from './resume/find.js'
import { prepareResume } from './resume/prepare.js'
import { type WatchedFiles, watchFiles } from './resume/watch-files.js'
import { withNextCommand } from './retry.js'
import { spellingOf } from './spelling.js'
import { watchStaleFiles } from './stale-files.js'

export type { ProcessContext } from './process-context.js'

/**
 * Loads, plans and executes a run, and prints the recap. This is the only place that wires the implementations together.
 * @throws InputError for invalid input, before any host is contacted
 */
export async function runApp(options: AppOptions, context: ProcessContext): Promise<ExitCode> {
  useSpelling(spellingOf(context.argv, options.inventories, context.commandForm))
  const watch = (paths: readonly (string | undefined)[]) =>
    watchStaleFiles(paths, context.cwd, (text) => context.stderr.write(text))
  const removeStalePlans = watch([options.planOut, options.planMarkdown])
  const removeStaleReports = watch((options.reports ?? []).map(({ path }) => path))
  try {
    const exitCode = await loadAndRun(options, context)
    if (exitCode !== exitCodes.ok) removeStalePlans()
    return exitCode
  } catch (error) {
    removeStalePlans()
    removeStaleReports()
    if (error instanceof InputError) emitDiagnostics(error.diagnostics, options, context)
    throw error
  } finally {
    useSpelling(playbookSpelling)
  }
}

/** Emits diagnostics as events for `--output jsonl`. Their human-readable form goes to stderr separately. */
function emitDiagnostics(
  found: readonly Diagnostic[],
  { output }: AppOptions,
  { stdout }: ProcessContext,
): void {
  if (output !== 'jsonl') return
  const reporter = createJsonlReporter((text) => stdout.write(text))
  for (const diagnostic of found) reporter.handle(diagnosticEvent(diagnostic))
}

async function loadAndRun(originalOptions: AppOptions, context: ProcessContext): Promise<ExitCode> {
  if (originalOptions.playbooks.length === 0)
    throw usage('no playbook given', 'name a playbook or a command: tsplay --help lists the commands')
  // Every running script adds a listener, so disable Node's listener leak warning.
  setMaxListeners(0, context.stop, context.abort)
  const keyring = await readKeyring(originalOptions.vault ?? {}, context.ask ?? askTerminal, (text) =>
    context.stderr.write(`warning: ${text}\n`),
  )
  const read = new Map<string, string>()
  const disk = context.files ?? diskFiles()
  const { files, watch } = watchFiles(
    vaultedFiles(
      originalOptions.on || originalOptions.review || originalOptions.asksForName
        ? recordingFiles(disk, read)
        : disk,
      keyring,
    ),
  )
  const python = createPython({ ...originalOptions.ansible, cwd: context.cwd, files })
  try {
    return await planAndRun(
      withExtraVars(originalOptions, files),
      { files, disk, watch, keyring, python, read, originalOptions },
      context,
    )
  } finally {
    python.ansible.close()
  }
}

/** Wraps `files` to record the raw content of each file that is read, and the output of dynamic inventories. */
function recordingFiles(files: Files, texts: Map<string, string>): Files {
  const read: Files['read'] = (path) => {
    const file = files.read(path)
    if (file) texts.set(path, file.text)
    return file
  }
  return { ...files, read, inventoryAnswers: new Map() }
}

/** The services that a run loads its input with. */
interface Sources extends WatchedFiles {
  /** The files as they are stored, without decryption. */
  readonly disk: Files
  readonly keyring: Keyring
  readonly python: Python
  /** The contents of the files that were read. `--on kubernetes` sends them, and the options from before `-e` was parsed. */
  readonly read: ReadonlyMap<string, string>
  readonly originalOptions: AppOptions
}

async function planAndRun(options: AppOptions, sources: Sources, context: ProcessContext): Promise<ExitCode> {
  const { files, python } = sources
  const { plan: fullPlan, warnings } = loadPlan({
    ...planOptionsOf(options, files, context.cwd),
    allowDeferral: !needsWholePlan(options),
    python,
  })
  if (options.inventories.length === 0 && !options.syntaxCheck && !needsNoInventory(fullPlan))
    throw usage('no inventory given', 'add -i inventory.yaml')
  const warn =
    context.warn ??
    ((warning) => context.stderr.write(`${diagnosticText(warning, context.stderr.columns)}\n`))
  const reportWarnings = (found: readonly Diagnostic[]): void => {
    for (const warning of found) warn(warning)
    emitDiagnostics(found, options, context)
  }
  reportWarnings([...options.warnings, ...warnings])
  const plan = select(fullPlan, options, reportWarnings)
  context.pod?.checkPlan(plan)
  if (options.shard || options.on) {
    const { checkShards } = await import('../engine/shard/check.js')
    reportWarnings(
      checkShards(createInspectionRun(plan, options, context), options.on ? 'pod' : 'process', files),
    )
  }
  if (options.syntaxCheck) {
    for (const text of pythonNotice(plan, python)) context.stderr.write(`${text}\n`)
    return exitCodes.ok
  }
  if (options.listHosts || options.listTasks || options.listTags) {
    context.stdout.write(listing(plan, options, context, files))
    return exitCodes.ok
  }
  return executeAll(plan, sources, options, context)
}

/** Executes the plan once, or as often as a review needs. */
async function executeAll(
  plan: Plan,
  sources: Sources,
  options: AppOptions,
  context: ProcessContext,
): Promise<ExitCode> {
  const logins = createLogins(options, context)
  const answers: Answers = new Map()
  const digests = createDigests()
  const { disk, read, watch } = sources
  const loaded: Loaded = {
    run: (each, itsContext, intercept) =>
      execute(plan, sources, each, itsContext, { logins, answers, digests, intercept }),
    files: [...read.keys()],
    watch,
    editedFiles: () =>
      [...read].flatMap(([path, text]) => (disk.isFile(path) && disk.read(path)?.text !== text ? path : [])),
  }
  try {
    if (options.announcesPlan)
      return await (await import('./plan/announce.js')).runAnnounced(loaded, options, context)
    const runs = options.result ? withResult(loaded) : loaded
    const asks = options.asksForName && !options.extraVars.has('confirm') && mayAsk(options, context)
    const isAskingSet = !options.review && options.asksWith?.some((name) => options.extraVars.has(name))
    const review = asks || isAskingSet ? 'ask' : options.review
    if (!review) return await runs.run(options, context)
    return await (await import('./plan/review.js')).runReviewed(runs, { ...options, review }, context)
  } finally {
    await logins.close()
  }
}

/** True if all plays target the controller, or if an Ansible playbook starts there and so may add hosts itself. */
function needsNoInventory({ plays }: Plan): boolean {
  const isLocal = ({ hosts }: Play): boolean =>
    splitPattern(String(hosts.constant?.value)).some((name) => localNames.has(name))
  return plays.every(isLocal) || (isLocal(plays[0]!) && hasOptionalGroups(plays[0]!))
}

export const planOptionsOf = (options: AppOptions, files: Files, cwd: string): PlanOptions => ({
  inventories: options.inventories,
  playbooks: options.playbooks,
  extraVars: options.extraVars,
  extraVarsOfFiles: options.extraVarsOfFiles,
  files,
  cwd,
  rolePaths: options.ansible?.rolePaths ?? [],
  playDefaults: options.ansible?.playDefaults,
  ignoredInventories: options.ansible?.ignoredInventories,
  precedence: options.ansible?.precedence,
  collectionPaths: options.ansible?.collectionPaths ?? [],
})

/** Whether the options need the whole plan, as listing, selecting tasks and sharding do. */
function needsWholePlan(options: AppOptions): boolean {
  const { listHosts, listTasks, listTags, tags, skipTags, startAtTask } = options
  const hasSelection = tags.length > 0 || skipTags.length > 0 || startAtTask !== undefined
  return listHosts || listTasks || listTags || hasSelection || Boolean(options.shard ?? options.on)
}

/** Applies the tag options and `--start-at-task`. @throws InputError for an unknown tag or task */
function select(plan: Plan, options: AppOptions, warn: (warnings: readonly Diagnostic[]) => void): Plan {
  const tagged = selectTags(plan, { only: options.tags, skip: options.skipTags }, warn)
  return options.startAtTask === undefined ? tagged : startAt(tagged, options.startAtTask)
}

async function execute(
  plan: Plan,
  { files, watch, keyring, python, read, originalOptions }: Sources,
  options: AppOptions,
  context: ProcessContext,
  {
    logins,
    answers,
    digests,
    intercept,
  }: { logins: Logins; answers: Answers; digests: Digests; intercept: Interceptor | undefined },
): Promise<ExitCode> {
  const folder = options.printManifests ? undefined : journalOf(options, context)
  const {
    past,
    limit,
    record: openResumeRecord,
  } = prepareResume({ plan, options, cwd: context.cwd, folder, watch })
  const reporter = await createReporter(options, context)
  let hasLostReport = false
  const loseReport = (text: string): void => {
    hasLostReport = true
    context.stderr.write(text)
  }
  const reports = options.printManifests
    ? []
    : [...(await openReports(options, context, loseReport)), ...openLog(options, context)]
  const ask = createAsk(context, reporter, context.ask ?? askTerminal)
  const warn = (text: string): void => report({ type: 'message', level: 'warning', text })
  let currentHosts: readonly string[] = []
  const { passwords, connections } = await logins.open({
    ask,
    warn,
    conceal: (password) => redactor.add(password),
    upcoming: () => targetsOf(run, currentHosts),
  })
  const { inventory } = plan
  const redactor = createRedactor([...inventory.hosts.keys(), ...inventory.groups.keys()])
  keyring.onReveal(({ values, isFile }) => (isFile ? redactor.addOutput(values) : redactor.add(values)))
  const journal = openRunJournal(folder, context)
  const record = openResumeRecord(journal?.run)
  const emitRedacted = createRedactingEmit(redactor, [
    withHints(
      options.result ? withoutResult(reporter) : reporter,
      options.output === 'jsonl' ? undefined : context.rewriteHints,
    ),
    ...reports,
    ...(journal ? [createJournal(journal.write)] : []),
    ...(record ? [record] : []),
  ])
  const { argv, commandForm } = context
  // A cluster command reads the state of all hosts first, so it is repeated whole.
  const isPartial = !commandForm && !plan.plays.every(({ isShipped }) => isShipped)
  const report = argv
    ? withNextCommand(emitRedacted, (event) =>
        nextCommand(argv, event, isPartial && record !== undefined, isPartial && journal !== undefined),
      )
    : emitRedacted
  const emit: Emit = (event) => {
    if (event.type === 'play_started') currentHosts = event.hosts
    report(intercept ? intercept(event, run) : event)
  }
  const run: Run = createRun(plan, { ...options, limit }, context, {
    ask,
    redactor,
    emit: limit === undefined ? emit : withRemainingHosts(emit, past),
    connections,
    passwords,
  })
  if (!options.on)
    for (const text of pythonNotice(plan, python)) emit({ type: 'message', level: 'info', text })
  if (past) emit({ type: 'message', ...resumeMessage(past) })
  const saveFacts = await loadFactCache(run, options, context)
  let exitCode: ExitCode
  try {
    if (options.on) {
      const { runOnKubernetes } = await import('./shard-job/run.js')
      const inventories = Object.fromEntries(files.inventoryAnswers!)
      exitCode = await runOnKubernetes(run, { options: originalOptions, keyring, read, inventories }, context)
    } else
      exitCode = await executeRun(
        record ? { ...run, progress: record.progress } : run,
        files,
        answers,
        digests,
      )
  } finally {
    saveFacts?.()
    run.store.close()
    clearPasswordHashes()
    await reporter.close?.()
    for (const report of reports) await report.close?.()
    journal?.close()
    record?.close?.()
  }
  return hasLostReport ? withLostOutput(exitCode) : exitCode
}

/** Loads Ansible's fact cache, which only Jinja playbooks use. @returns the function that saves it */
async function loadFactCache(run: Run, { ansible, on, flushCache }: AppOptions, { pod }: ProcessContext) {
  if (!ansible?.factCache || on || pod || !run.plan.plays.some(({ span }) => isJinja(span.file)))
    return undefined
  return (await import('./fact-cache.js')).openFactCache(run, ansible.factCache, flushCache === true)
}

/** Creates a run that is never executed, for evaluating host patterns. */
function createInspectionRun(plan: Plan, options: AppOptions, context: ProcessContext): Run {
  return createRun(plan, options, context, {
    ask: askTerminal,
    redactor: createRedactor(),
    emit: () => undefined,
    connections: createConnections(createTransport(), context.abort),
    passwords: { connection: undefined, become: undefined },
  })
}

function listing(plan: Plan, options: AppOptions, context: ProcessContext, files: Files): string {
  const run = createInspectionRun(plan, options, context)
  const hosts = options.listHosts ? (play: Play) => hostsIn(options.shard, playHosts(run, play)) : undefined
  const shipped = [shippedFolder('roles', files), shippedFolder('playbooks', files)]
  const isBrief = ({ span }: Task): boolean =>
    options.verbosity === 0 && shipped.some((folder) => span.file.path.startsWith(`${folder}/`))
  return withInputErrors(() =>
    listPlan(plan, { hosts, tasks: options.listTasks, tags: options.listTags, isBrief }),
  )
}
