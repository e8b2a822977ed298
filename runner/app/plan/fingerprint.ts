import { dirname, join, relative, resolve } from 'node:path'
import { existsSync, readFileSync, statSync } from '../../disk.js'
import { hostList } from '../../host-ranges.js'
import { digestOfFiles } from '../../library/digest.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles } from '../../syntax/files.js'
import { readVersion } from '../../version.js'
import type { AppOptions } from '../options/options.js'
import { clockMask, withoutTimes } from './clock.js'
import { allChanges, planMarks } from './complete-plan.js'
import { digestOf, documentsOf, masked, revealed } from './digest.js'
import { planFormat, type SavedPlan } from './plan-file.js'
import type { Prediction } from './predict.js'

/** A larger file, such as an archive of images, counts through the task that copies it. */
const maxInputBytes = 16 * 1024 * 1024

/** The build generates the schemas. */
const shippedSources = /(?<!\.md|\.schema\.json)$/

/** Returns the repository of the inventory, or else the current directory if the inventory is inside it. */
function checkoutOf({ inventories: [inventory = '.'] }: AppOptions, cwd: string): string {
  const path = resolve(cwd, inventory)
  for (let dir = path; dir !== dirname(dir); dir = dirname(dir)) if (existsSync(join(dir, '.git'))) return dir
  return path.startsWith(`${cwd}/`) ? cwd : dirname(path)
}

/** Returns the comparable text of an input file. Without a key, a file that a task reads must be YAML: any other may be a secret. */
function inputText(path: string, { key, redactor, loadedFiles }: Prediction): string | undefined {
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found?.isFile() || found.size > maxInputBytes) return undefined
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
  if (key !== undefined) return text
  const content = documentsOf(text) ?? (loadedFiles.includes(path) ? text : undefined)
  return content && masked(content, redactor)
}

/** Returns the lines of a plan that must not differ from the approved ones. Warnings and messages name pods, which come and go. */
export function bindingLines({ plan }: Pick<Prediction, 'plan'>, mask = withoutTimes): string[] {
  const changes = allChanges(plan)
    // Files of the controller differ between machines.
    .filter(({ hosts }) => String(hosts) !== 'localhost')
    .map(({ action, text, hosts, details }) =>
      [`${planMarks[action]} ${text}`, ...details, hostList(hosts, { isWhole: true })]
        .filter(Boolean)
        .join('; '),
    )
  const steps = plan.steps.map((step, at) => `step ${at + 1}: ${step.text}`)
  const skipped = plan.skipped.map((host) => `skip ${host}`)
  return [...[...changes, ...plan.risks, ...skipped].map(mask).sort(), ...steps]
}

/** Describes a plan without its secrets, and without the paths of this machine. */
export function fingerprintOf(prediction: Prediction, options: AppOptions, cwd: string): SavedPlan {
  const { key, redactor, findings, loadedFiles, taskFiles } = prediction
  const shipped = (['roles', 'playbooks'] as const).map((name) => shippedFolder(name, diskFiles()))
  const checkout = checkoutOf(options, cwd)
  const roots = [...shipped, checkout].map((root) => RegExp.escape(root))
  const root = new RegExp(`(?<![\\w./-])(?:${roots.join('|')})(?![\\w.-])`, 'g')
  const portable = (text: string): string => text.replace(root, '.')
  const entry = (name: string, text: string) => ({
    name: portable(redactor.text(name)),
    digest: digestOf(portable(text), key),
  })
  const comparable = (value: unknown): string =>
    key === undefined ? masked(value, redactor) : revealed(value)

  const files = [...new Set([...loadedFiles, ...taskFiles])]
    .filter((path) => !shipped.some((folder) => path.startsWith(`${folder}/`)))
    .flatMap((path) => {
      const text = inputText(path, prediction)
      return text === undefined ? [] : { path, text }
    })
  // Each operator may log in differently.
  const variables = [...options.extraVars].filter(([name]) => !name.startsWith('ansible_'))
  const mask = clockMask(prediction.clock, [
    revealed([process.env, variables]),
    ...files.map(({ text }) => text),
  ])
  const changed = findings.filter(
    ({ change, target }) => change?.content !== undefined && !change.isUnknown && target !== 'localhost',
  )
  const contents = [...Map.groupBy(changed, ({ text }) => mask(text))].map(([text, same]) => {
    const ofHosts = same.map(({ target, change }) => {
      const content = key === undefined ? change!.writes.map(comparable).join() : revealed(change!.content)
      return digestOf(`${target} ${mask(portable(content))}`)
    })
    return entry(`the content of "${text}"`, ofHosts.sort().join())
  })
  return {
    tsplay_plan: planFormat,
    lines: prediction.lines,
    identity: key === undefined ? null : digestOf('identity', key),
    inputs: [
      entry(`tsplay ${readVersion()}`, readVersion()),
      entry(
        'the roles and playbooks of tsplay',
        shipped.map((folder) => digestOfFiles(folder, ['.'], shippedSources)).join(),
      ),
      ...(options.limit ? [entry('--limit', `--limit ${options.limit}`)] : []),
      ...variables.map(([name, value]) => entry(`the option ${name}`, comparable({ [name]: value }))),
      ...files.map(({ path, text }) => entry(`the file ${relative(checkout, path)}`, text)),
    ],
    changes: [...bindingLines(prediction, mask).map((line) => entry(line, redactor.text(line))), ...contents],
  }
}
