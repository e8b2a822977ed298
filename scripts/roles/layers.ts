import { posix } from 'node:path'
import type { SourceFile } from '../../runner/source.js'
import {
  child,
  oncePerFile,
  type Problem,
  placeOf,
  roleOf,
  type Sources,
  stepsOf,
  textOf,
} from './sources.js'

export interface Layer {
  readonly name: string
  readonly purpose: string
  readonly roles: RegExp
  /** The other layers whose roles it may import and include. */
  readonly uses: readonly string[]
}

const shared = ['Core', 'Host', 'Operations']

/** A role belongs to the first layer that matches its name. */
export const layers: readonly Layer[] = [
  {
    name: 'Core',
    purpose: 'Settings, the survey, the plan and the rolling step.',
    roles: /^kube_(backup|cluster|common|node|plan|rolling)$/,
    uses: [],
  },
  {
    name: 'Host',
    purpose: 'The checks and the preparation of a host.',
    roles: /^(api_vip|cgroup_driver|container_runtime|firewall|node_conformance|node_prep|preflight)$/,
    uses: ['Core'],
  },
  {
    name: 'Operations',
    purpose: 'Work on a cluster of either distribution.',
    roles: /^kube_/,
    uses: ['Core', 'Host'],
  },
  { name: 'k3s', purpose: 'What only k3s needs.', roles: /^k3s_/, uses: shared },
  { name: 'kubeadm', purpose: 'What only kubeadm needs.', roles: /^kubeadm_/, uses: shared },
]

export const layerOf = (role: string): Layer | undefined => layers.find(({ roles }) => roles.test(role))

interface Use {
  readonly from: string
  readonly to: string
  readonly at: string
}

/** Returns the files of roles that a file imports, also for their types. */
function importsOf(file: SourceFile): Use[] {
  const { path, text } = file
  return [...text.matchAll(/from '(?:tsplay\/(roles\/.*)|(\..*))\.js'/g)].map((match) => ({
    from: path,
    to: `${match[1] ?? posix.join(path, '..', match[2]!)}.ts`,
    at: placeOf({ file, start: match.index }),
  }))
}

/** Returns the roles that a file includes, imports, lists or depends on, each with its task file. */
const includesOf = oncePerFile((file): (Use & { readonly tasks: string })[] =>
  stepsOf(file).flatMap((step) => {
    const include = child(step, 'include_role') ?? child(step, 'import_role')
    const to = textOf(child(include, 'name') ?? child(step, 'role') ?? step)
    const tasks = textOf(child(include, 'tasks_from'))?.replace(/\.yaml$/, '') ?? 'main'
    return to && /^\w+$/.test(to) ? { from: roleOf(file.path), to, tasks, at: placeOf(step.span) } : []
  }),
)

/** The directories of roles/lib, lowest first. Each imports only earlier ones. */
const subjects = [
  ...['kubernetes', 'cluster', 'address', 'ownership', 'applications', 'volumes', 'backup', 'inventory'],
  ...['state', 'node', 'plan', 'host', 'pki', 'access', 'membership', 'objects', 'status', 'k3s', 'kubeadm'],
]

export function layerProblems(sources: Sources): Problem[] {
  const files = sources.filter(({ path }) => path.startsWith('roles/'))
  const imports = files.flatMap(importsOf)
  const roleImports = imports
    .map(({ from, to, at }) => ({ from: roleOf(from), to: roleOf(to), at }))
    .filter(({ from, to }) => from !== to && from !== 'lib' && to !== 'lib')
  const includes = files.flatMap(includesOf)
  return [
    ...[...roleImports, ...includes.filter((use) => !isDispatch(use))].flatMap(layerProblem),
    ...imports.flatMap(subjectProblem),
    ...cyclesIn(imports, 'files import'),
    ...cyclesIn(roleImports, 'roles import'),
  ]
}

/** A shared role reaches a distribution through its steps, and kube_cluster loads its variables. */
const isDispatch = ({ from, to, tasks }: Use & { readonly tasks: string }): boolean =>
  /^kube_/.test(from) &&
  /^(k3s|kubeadm)_cluster$/.test(to) &&
  (tasks.startsWith('steps/') || from === 'kube_cluster')

function subjectProblem({ from, to, at }: Use): Problem[] {
  const [user, used] = [from, to].map((path) => /^roles\/lib\/(\w+)/.exec(path)?.[1])
  const isForeign = /^(k3s|kubeadm)$/.test(used ?? '') && !(user ?? roleOf(from)).startsWith(used!)
  const isUpward =
    user !== undefined && !(subjects.includes(used!) && subjects.indexOf(used!) <= subjects.indexOf(user))
  return isForeign || isUpward
    ? [{ at, message: `${from} may not import ${to}: see subjects in scripts/roles/layers.ts` }]
    : []
}

function layerProblem({ from, to, at }: Use): Problem[] {
  const [user, used] = [layerOf(from), layerOf(to)]
  if (!user || !used)
    return [{ at, message: `add ${user ? to : from} to a layer in scripts/roles/layers.ts` }]
  if (user === used || user.uses.includes(used.name)) return []
  const advice = 'Move what both need to a lower layer, or add a step to both distributions'
  return [{ at, message: `${from} (${user.name}) may not use ${to} (${used.name}). ${advice}` }]
}

function cyclesIn(uses: readonly Use[], what: string): Problem[] {
  const problems: Problem[] = []
  const visited = new Set<string>()
  const visit = (name: string, callers: readonly string[]): void => {
    if (visited.has(name)) return
    visited.add(name)
    const chain = [...callers, name]
    for (const { to, at } of uses.filter(({ from }) => from === name)) {
      if (chain.includes(to))
        problems.push({
          at,
          message: `these ${what} each other: ${[...chain.slice(chain.indexOf(to)), to].join(' → ')}`,
        })
      visit(to, chain)
    }
  }
  for (const { from } of uses) visit(from, [])
  return problems
}
