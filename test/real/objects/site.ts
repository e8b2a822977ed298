import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { oneLine, runTsplay } from '../driver/program.js'

export interface Place {
  readonly dir: string
  readonly program: string
  readonly isK3s: boolean
  /** The URL of the chart repository. */
  readonly repo: string
  /** The group of the cluster, with its hosts and variables. */
  readonly group: { readonly vars?: object }
  /** The arguments that apply the inventory without a question. */
  readonly command: readonly string[]
  kubectl(words: string, stdin?: string): Promise<string>
  /** Returns the path of a kubeconfig for this machine. */
  kubeconfig(): Promise<string>
}

export const documents = (...objects: object[]): string =>
  objects.map((object) => `---\n${JSON.stringify(object)}\n`).join('')

/** A project whose manifests and charts a test edits, and its cluster. */
export class Site {
  readonly inventory: string
  /** Further environment variables of tsplay. */
  env: Record<string, string> = {}

  constructor(readonly place: Place) {
    this.inventory = join(place.dir, 'inventory.json')
  }

  /** Returns the path. */
  write(name: string, text: string): string {
    const path = join(this.place.dir, name)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    return path
  }

  request(vars: object): void {
    const { group } = this.place
    this.write(
      'inventory.json',
      JSON.stringify({ k3s_cluster: { ...group, vars: { ...group.vars, ...vars } } }),
    )
  }

  /** Runs tsplay, expects the exit code, and returns the output on one line. */
  async run(code: number, words: readonly string[], cwd = this.place.dir): Promise<string> {
    const { program, dir: logDir } = this.place
    const call = { program, cwd, logDir, exitCodes: [code], env: this.env }
    appendFileSync(join(logDir, 'playbooks.log'), `${readFileSync(this.inventory)}\n`)
    return oneLine((await runTsplay([...words, '-i', this.inventory, '--output', 'plain'], call)).output)
  }

  apply(vars: object, ...words: string[]): Promise<string> {
    this.request(vars)
    return this.run(0, [...this.place.command, ...words])
  }

  discard = (vars: object): Promise<string> => this.apply(vars, '-e', 'discard_data=true')

  fails(vars: object, ...words: string[]): Promise<string> {
    this.request(vars)
    return this.run(2, [...this.place.command, ...words])
  }

  /** Without a terminal, `apply` succeeds only if it has nothing to do. */
  expectEmptyPlan = (): Promise<string> => this.run(0, ['apply'])

  kubectl = (words: string): Promise<string> => this.place.kubectl(words)

  create = (...objects: object[]): Promise<string> => this.place.kubectl('create -f -', documents(...objects))

  get = async (words: string) => JSON.parse(await this.kubectl(`get ${words} -o json`))

  /** Returns the UIDs of those of the objects, such as `cm/a pvc/b`, that exist and are not being deleted. */
  async uids(words: string): Promise<string[]> {
    const found = JSON.parse(
      (await this.kubectl(`get ${words} --ignore-not-found -o json`)) || '{"items":[]}',
    )
    return (found.items ?? [found]).flatMap(({ metadata }: { metadata: Record<string, string> }) =>
      metadata.deletionTimestamp ? [] : metadata.uid,
    )
  }

  patch = (words: string, patch: object): Promise<string> =>
    this.kubectl(
      `patch ${words} --type=${Array.isArray(patch) ? 'json' : 'merge'} -p '${JSON.stringify(patch)}'`,
    )

  /** Returns the start times of the API server and of the server's kubelet. */
  startTimes = (): Promise<string[]> =>
    Promise.all(
      ['', '/api/v1/nodes/server-1/proxy'].map(
        async (path) =>
          /^process_start_time_seconds (.*)/m.exec(await this.kubectl(`get --raw ${path}/metrics`))![1]!,
      ),
    )

  helmRuns = async (hook: string): Promise<number> => (await this.uids(`cm -l hook=${hook}`)).length

  /** Counts the Jobs of this name by their events. */
  async jobRuns(name: string): Promise<number> {
    const { items } = await this.get(`events --field-selector involvedObject.name=${name}`)
    return new Set(items.map(({ involvedObject }: { involvedObject: { uid: string } }) => involvedObject.uid))
      .size
  }

  injectCa = (name: string, ca: string): Promise<string> =>
    this.patch(`validatingwebhookconfiguration ${name}`, [
      { op: 'add', path: '/webhooks/0/clientConfig/caBundle', value: btoa(ca) },
    ])

  caOf = async (name: string): Promise<string> =>
    atob((await this.get(`validatingwebhookconfiguration ${name}`)).webhooks[0].clientConfig.caBundle)

  /** Returns an item of `cluster_charts` that renders these objects. */
  chart(name: string, objects: readonly object[], more: object = {}) {
    return { name, chart: 'echo', repo: this.place.repo, version: '1.0.0', values: { objects }, ...more }
  }

  /** Makes tsplay forget the objects of earlier cases. */
  forgetAll = (): Promise<string> =>
    this.kubectl('delete configmap tsplay-addons -n kube-system --ignore-not-found')
}
