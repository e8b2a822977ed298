import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { kubernetesTools } from '../../../support/api-server.js'
import { useApiServer } from '../../../support/kubernetes.js'
import { temporaryFolder } from '../../../support/playbook.js'

const { run, converge, get, kubectl } = useApiServer()

/** Starts a loopback chart repository with the chart `web`. */
async function startRepository(helm: string) {
  const cwd = temporaryFolder({
    'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 0.0.0\n',
    'web/templates/a.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\ndata:\n  a: {{ .Values.a }} {{ .Chart.Version }}\n',
  })
  const server = createServer(({ url }, response) =>
    response.end(readFileSync(join(cwd, basename(url!)))),
  ).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async publish(version: string) {
      await promisify(execFile)(helm, ['package', 'web', '--version', version], { cwd })
      await promisify(execFile)(helm, ['repo', 'index', '.'], { cwd })
    },
  }
}

test.each(['helm3', 'helm4'])(
  '%s installs, upgrades to a new version, replaces and uninstalls',
  async (name) => {
    const binary_path = join(kubernetesTools, name, 'bin/helm')
    const repository = await startRepository(binary_path)
    await repository.publish('1.0.0')
    await converge('helm_repository', { binary_path, name, repo_url: repository.url })
    const args = {
      binary_path,
      name,
      kubeconfig: '~/kubeconfig',
      release_namespace: 'default',
      chart_ref: `${name}/web`,
    }
    expect(
      (await converge('helm', { ...args, release_values: { a: 'one' }, atomic: true })).fields,
    ).toMatchObject({
      status: { status: 'deployed', revision: '1', chart: 'web-1.0.0', values: { a: 'one' } },
      stdout: expect.stringContaining('STATUS: deployed'),
    })
    await repository.publish('2.0.0')
    await converge('helm', { ...args, chart_version: '2.0.0', update_repo_cache: true, reset_values: false })
    expect((await get(`cm/${name}`)).data).toEqual({ a: 'one 2.0.0' })
    await run('helm', { ...args, release_values: { a: 'two' }, force: true })
    expect((await get(`cm/${name}`)).data).toEqual({ a: 'two 2.0.0' })
    const values_files = [join(temporaryFolder({ 'v.yaml': 'b: { c: 1, d: 1 }' }), 'v.yaml')]
    const merged = {
      reset_values: false,
      reuse_values: true,
      values_files,
      set_values: [{ value: 'b.d=2', value_type: 'string' }],
    }
    expect((await converge('helm', { ...args, ...merged })).fields).toHaveProperty('status.values', {
      a: 'two',
      b: { c: 1, d: '2' },
    })
    await converge('helm', { ...args, release_state: 'absent', purge: false })
    const release = { binary_path, name, release_namespace: 'default' }
    expect((await run('helm_info', release)).fields).toEqual({})
    expect((await run('helm_info', { ...release, release_state: 'all' })).fields.status).toMatchObject({
      status: 'uninstalled',
      manifest: [{ kind: 'ConfigMap', data: { a: 'two 2.0.0' } }],
      hooks: [],
    })
    await converge('helm', { ...args, release_state: 'absent' })
    await converge('helm_repository', { binary_path, name, repo_state: 'absent' })
  },
)

test.each(shellNames)('helm_info sends the token of the task, under %s', async (shell) => {
  const binary_path = join(kubernetesTools, 'helm3/bin/helm')
  const args = { binary_path, name: 'web', release_namespace: 'default', api_key: 'wrong' }
  await expect(run('helm_info', args, { shell })).rejects.toThrow('provide credentials')
})

test.each(shellNames)(
  'kube_objects fails for a rejected chart, and kube_failed_charts names it, under %s',
  async (shell) => {
    const chart_ref = temporaryFolder({
      'Chart.yaml': '{ apiVersion: v2, name: rejected, version: 1.0.0 }',
      'templates/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: in_valid }\n',
    })
    const chart = {
      name: `rejected-${shell}`,
      chart_ref,
      release_namespace: 'default',
      binary_path: join(kubernetesTools, 'helm3/bin/helm'),
    }
    await expect(
      run('kube_objects', { record: '', kubectl: 'kubectl', charts: [chart] }, { shell }),
    ).rejects.toThrow('in_valid')
    expect(
      await kubectl('get', 'configmap/tsplay-addons', '-n', 'kube-system', '-o', 'jsonpath={.data.entries}'),
    ).toMatch(/"source":"[\da-f]{16}"/)
    const { fields } = await run('kube_failed_charts', { controller: false, kubectl: 'kubectl' }, { shell })
    expect(fields.problems).toEqual([expect.stringMatching(`rejected-${shell} has failed: .*`)])
  },
)

test.each(shellNames)(
  'kube_traefik_info names the values that the installed chart ignores, under %s',
  async (shell) => {
    await run('helm', {
      ...{
        name: 'traefik',
        release_namespace: 'kube-system',
        binary_path: join(kubernetesTools, 'helm3/bin/helm'),
      },
      chart_ref: temporaryFolder({ 'Chart.yaml': '{ apiVersion: v2, name: traefik, version: 39.0.5 }' }),
      release_values: { ports: { web: { middlewares: ['login'] } }, service: { type: 'ClusterIP' } },
    })
    const { fields } = await run(
      'kube_traefik_info',
      { kubectl: 'kubectl', former: '37.1.1+up37.1.0' },
      { shell },
    )
    expect(fields.after).toEqual({
      lines: ["Traefik's chart 37.1.1 → 39.0.5"],
      warnings: [expect.stringContaining('move it to ports.web.http.middlewares')],
    })
  },
)
