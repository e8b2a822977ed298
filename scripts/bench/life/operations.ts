import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type FloorOperation, isFloor, runFloor } from './floor.js'
import { copyWithSsh, copyWithTsplay } from './large-file.js'
import { largeManifest } from './manifests.js'
import { type Site, spare } from './site.js'
import { ansible, isAnsible, type Sample, tsplay } from './tools.js'

/** How tsplay creates, adds and upgrades: with the counterpart of k3s-ansible's playbook, or with `apply`, which plans in a separate pass. */
export type Form = 'playbook' | 'apply'

/** A row of the result. */
export interface Operation {
  /** The name in `--operations`. */
  readonly name: string
  readonly title: string
  /** The operations that must run before it, even if they are not selected. */
  readonly needs: readonly string[]
  /** Returns undefined if the checkout lacks the operation. */
  run(site: Site, checkout: string, form: Form): Promise<Sample | undefined>
}

type Run = Operation['run']

/** The playbook of k3s-ansible for each operation that all tools have. */
const playbooks: Readonly<Record<FloorOperation, string>> = {
  create: 'site.yml',
  add: 'site.yml',
  upgrade: 'upgrade.yml',
  reset: 'reset.yml',
}

const isTsplay = (checkout: string): boolean => !isAnsible(checkout) && !isFloor(checkout)

/** Runs a command of tsplay, or the same operation of another tool. */
const command =
  (args: readonly string[], operation?: FloorOperation): Run =>
  async (site, checkout) => {
    if (isTsplay(checkout)) return tsplay(checkout, site.inventory, args)
    if (operation === undefined) return undefined
    return isFloor(checkout)
      ? runFloor(site, operation)
      : ansible(checkout, site.inventory, playbooks[operation])
  }

const onlyTsplay =
  (run: Run): Run =>
  async (site, checkout, form) =>
    isTsplay(checkout) ? run(site, checkout, form) : undefined

/** Adds the time until the cluster is ready to that of the command. */
async function untilReady(site: Site, sample: Sample | undefined): Promise<Sample | undefined> {
  const start = performance.now()
  await site.waitUntilReady()
  return sample && { ...sample, seconds: sample.seconds + (performance.now() - start) / 1000 }
}

const apply =
  (operation: FloorOperation, changes: (site: Site) => Parameters<Site['update']>[0]): Run =>
  async (site, checkout, form) => {
    site.update(changes(site))
    const playbook = operation === 'upgrade' ? 'upgrade.yaml' : 'cluster.yaml'
    const args = form === 'apply' ? ['apply', '--yes'] : [playbook]
    return untilReady(site, await command(args, operation)(site, checkout, form))
  }

/** Runs a command that disturbs the cluster. */
const untilReadyAfter =
  (run: Run): Run =>
  async (site, checkout, form) =>
    untilReady(site, await run(site, checkout, form))

const confirmation = ['-e', 'confirm=tsplay-lab']

const backupsOf = ({ lab }: Site): string => join(lab.dir, 'backups/tsplay-lab')

const restore: Run = (site, checkout) => {
  const newest = join(backupsOf(site), readdirSync(backupsOf(site)).sort().at(-1)!)
  return tsplay(checkout, site.inventory, ['restore', newest, ...confirmation])
}

const reboot: Run = (site, checkout, form) =>
  isAnsible(checkout)
    ? ansible(checkout, site.inventory, 'reboot.yml')
    : command(['reboot', '--yes'])(site, checkout, form)

/** The inventory has the token, so it must get the new one. */
const replaceToken: Run = async (site, checkout) => {
  const [file, token] = [join(site.lab.dir, 'token'), `${site.token}-next`]
  writeFileSync(file, token, { mode: 0o600 })
  const sample = await tsplay(checkout, site.inventory, ['token', '--new-token-file', file, '--yes'])
  site.update({ token })
  return sample
}

const emptyPlan = ['plan', '--fail-on-change']

const remove: Run = async (site, checkout, form) => {
  const sample = await command(['remove-node', '-e', `node=${spare}`, '--yes'])(site, checkout, form)
  // The other tools have no removal, but their later operations must have the same nodes.
  if (!sample) {
    await site.lab.fresh(spare)
    await site.lab.exec('server-1', `sudo k3s kubectl delete node ${spare}`)
  }
  site.update({ hasSpare: false })
  return untilReady(site, sample)
}

const planManifests: Run = async (site, checkout) => {
  const manifests = join(site.lab.dir, 'crds.yaml')
  writeFileSync(manifests, largeManifest())
  site.update({ manifests })
  await tsplay(checkout, site.inventory, ['apply', '--yes'])
  return tsplay(checkout, site.inventory, emptyPlan)
}

function nextVersion({ lab }: Site): { version: string } {
  if (lab.releases.length < 2) throw new Error('upgrade needs two versions of k3s')
  return { version: lab.releases[1]! }
}

const needs = ['create']

/** A command that only tsplay has. */
function own(line: string): Operation {
  const words = line.split(' ')
  return { name: words[0]!, title: `\`${line}\``, needs, run: command(words) }
}

/** The same for one that restarts nodes. It is timed until the cluster is ready. */
function restarting(name: string, line: string, before: readonly string[] = []): Operation {
  const operation = own(line)
  return { ...operation, name, needs: [...needs, ...before], run: untilReadyAfter(operation.run) }
}

/** The operations, in the order in which they run. */
const operations: readonly Operation[] = [
  { name: 'copy', title: '200 MB to three hosts', needs: [], run: onlyTsplay(copyWithTsplay) },
  { name: 'copy', title: 'the same with `ssh`', needs: [], run: onlyTsplay(copyWithSsh) },
  { name: 'create', title: 'create', needs: [], run: apply('create', () => ({})) },
  { name: 'status', title: '`status`', needs, run: command(['status']) },
  { name: 'plan', title: 'empty `plan`', needs, run: command(emptyPlan) },
  {
    name: 'no-prefetch',
    title: 'empty `plan --no-prefetch`',
    needs,
    run: command([...emptyPlan, '--no-prefetch']),
  },
  ...['preflight', 'addons', 'kubeconfig --print', 'verify', 'certificates', 'snapshots', 'backup'].map(own),
  {
    name: 'restore',
    title: '`restore`',
    needs: [...needs, 'backup'],
    run: onlyTsplay(untilReadyAfter(restore)),
  },
  own('stop --yes'),
  restarting('stop', 'start --yes'),
  restarting('rotate', 'certificates --rotate --yes'),
  { name: 'token', title: '`token`', needs, run: onlyTsplay(untilReadyAfter(replaceToken)) },
  { name: 'reboot', title: '`reboot`', needs, run: untilReadyAfter(reboot) },
  { name: 'add', title: 'one more agent', needs, run: apply('add', () => ({ hasSpare: true })) },
  restarting('rejoin', `reset ${spare} --rejoin --yes`, ['add']),
  { name: 'remove', title: 'one agent less', needs: [...needs, 'add'], run: remove },
  { name: 'upgrade', title: 'upgrade', needs, run: apply('upgrade', nextVersion) },
  { name: 'manifests', title: 'empty `plan` with 5 MB of manifests', needs, run: onlyTsplay(planManifests) },
  { name: 'reset', title: 'reset', needs, run: command(['reset', ...confirmation], 'reset') },
]

export const operationNames = [...new Set(operations.map(({ name }) => name))]

/** Returns the named operations, and those that they need. */
export function withNeeded(names: readonly string[]): Operation[] {
  const wanted = operations.flatMap((each) => (names.includes(each.name) ? [each.name, ...each.needs] : []))
  return operations.filter(({ name }) => wanted.includes(name))
}
