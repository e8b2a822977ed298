import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { isRecording, Recording } from '../../../support/ansible/recording.js'
import { kubernetesTools } from '../../../support/api-server.js'
import { useApiServer } from '../../../support/kubernetes.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { startProgram } from '../../../support/program.js'
import { ansibleBin } from '../../../support/python.js'

const { home, kubectl } = useApiServer()
const recording = new Recording<unknown>('kubernetes')
const run = promisify(execFile)

/** A module, its arguments, and the fields of its result to compare besides `changed` and `failed`. */
type Step = readonly [module: string, args: object, ...fields: string[]]

const configMap = (name: string, data: object, labels = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, labels },
  data,
})
const configMapRef = (name: string) => ({ kind: 'ConfigMap', name })
const pod = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'none' }] } }
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { replicas: 1, selector: { matchLabels: { a: 'b' } }, template: pod },
}
const objectFields = ['method', 'result.data', 'result.metadata.labels']

const objectSteps: readonly Step[] = [
  ['k8s', { definition: configMap('a', { x: '1', y: '2' }, { set: 'one' }) }, ...objectFields],
  ['k8s', { definition: configMap('a', { x: '1' }) }, ...objectFields],
  ['k8s', { definition: configMap('a', { x: '3' }) }, ...objectFields],
  ['k8s', { definition: configMap('a', { y: null }), merge_type: ['merge'] }, ...objectFields],
  ['k8s', { definition: configMap('a', { z: '4' }, { set: 'one' }), force: true }, ...objectFields],
  ['k8s', { definition: configMap('b', { x: '1', y: '2' }), apply: true }, ...objectFields],
  ['k8s', { definition: configMap('b', { x: '1' }), apply: true }, ...objectFields],
  ['k8s', { definition: configMap('b', { x: '1' }), apply: true }, ...objectFields],
  ['k8s', { definition: configMap('c', { x: '1' }), state: 'patched' }],
  ['k8s', { definition: [configMap('d', {}), configMap('e', {})] }, 'result.results[1].result.metadata.name'],
  ['k8s', { definition: configMap('f', { x: '1' }), append_hash: true }, 'result.metadata.name'],
  ['k8s', { definition: configMap('Not A Name', {}) }],
  ['k8s_info', configMapRef('a'), 'api_found', 'resources[0].data', 'resources | length'],
  ['k8s_info', configMapRef('none'), 'api_found', 'resources'],
  [
    'k8s_info',
    { kind: 'ConfigMap', label_selectors: ['set=one'] },
    'resources[0].metadata.name',
    'resources | length',
  ],
  [
    'k8s_info',
    { kind: 'ConfigMap', field_selectors: ['metadata.name=b'] },
    'resources[0].kind',
    'resources | length',
  ],
  ['k8s_info', { kind: 'Unknown', api_version: 'example.com/v1' }, 'api_found', 'resources'],
  ['k8s', { ...configMapRef('a'), state: 'absent' }, 'method'],
  ['k8s', { ...configMapRef('a'), state: 'absent' }, 'method'],
  ['k8s', { definition: deployment }, 'method', 'result.spec.replicas'],
  ...[3, 3].map(
    (replicas): Step => [
      'k8s_scale',
      { kind: 'Deployment', api_version: 'apps/v1', name: 'web', replicas, wait: false },
      'result.spec.replicas',
    ],
  ),
]

const repository = { binary_path: '{{ helm }}', name: 'local' }
const release = { binary_path: '{{ helm }}', name: 'web', release_namespace: '{{ space }}' }
const chart = { ...release, chart_ref: 'local/web' }
const statusFields = ['status.status', 'status.revision', 'status.chart', 'status.name', "status['values']"]

const releaseSteps: readonly Step[] = [
  ['helm_repository', { ...repository, repo_url: '{{ url }}' }],
  ['helm_repository', { ...repository, repo_url: '{{ url }}' }],
  ['helm_repository', { ...repository, repo_url: '{{ url }}/other' }],
  ['helm', { ...chart, values: { a: 'one' } }, ...statusFields],
  ['helm', { ...chart, values: { a: 'one' } }, ...statusFields],
  ['helm', { ...chart, values: { a: 'two' } }, ...statusFields],
  ['helm', { ...chart, chart_version: '9.9.9' }],
  ['helm_info', release, ...statusFields],
  ['helm', { ...release, state: 'absent' }],
  ['helm', { ...release, state: 'absent' }],
  ['helm_repository', { ...repository, state: 'absent' }],
  ['helm_repository', { ...repository, state: 'absent' }],
]

function playbookOf(steps: readonly Step[]): string {
  const tasks = steps.flatMap(([module, args, ...fields]) => {
    const values = ['changed', 'failed', ...fields].map(
      (field) => `"${field}": last.${field} | default('undefined')`,
    )
    const namespaceArg = module.startsWith('k8s') ? { namespace: '{{ space }}' } : {}
    return [
      { [`kubernetes.core.${module}`]: { ...args, ...namespaceArg }, register: 'last', ignore_errors: true },
      { set_fact: { all: `{{ all | default([]) + [{"module": "${module}", ${values.join(', ')} }] }}` } },
    ]
  })
  const save = { copy: { content: '{{ all | to_json }}', dest: '{{ out }}' } }
  return JSON.stringify([{ hosts: 'localhost', gather_facts: false, tasks: [...tasks, save] }])
}

const playbook = playbookOf([...objectSteps, ...releaseSteps])

/** Runs the playbook in a separate namespace and home directory, with a loopback chart repository. */
async function resultsOf(
  space: string,
  helmName: string,
  play: (args: string[], options: { cwd: string; env: NodeJS.ProcessEnv }) => Promise<unknown>,
) {
  const cwd = temporaryFolder({
    'play.yml': playbook,
    'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  })
  const helm = join(kubernetesTools, helmName, 'bin/helm')
  await run(helm, ['package', 'web'], { cwd })
  await run(helm, ['repo', 'index', '.'], { cwd })
  const server = createServer(({ url }, response) =>
    response.end(readFileSync(join(cwd, basename(url!)))),
  ).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  await kubectl('create', 'namespace', space)
  const vars = {
    space,
    helm,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    out: join(cwd, 'out'),
  }
  const env = {
    ...process.env,
    HOME: cwd,
    KUBECONFIG: join(home(), 'kubeconfig'),
    PATH: `${kubernetesTools}/server/bin:${process.env.PATH}`,
  }
  await play(['play.yml', '-e', JSON.stringify(vars)], { cwd, env })
  return JSON.parse(readFileSync(vars.out, 'utf8'))
}

if (isRecording)
  test('records the results of kubernetes.core', { timeout: 600_000 }, async () => {
    await run(join(ansibleBin, 'pip'), ['install', '--quiet', 'kubernetes', 'jsonpatch'])
    const results = await resultsOf('ansible', 'helm3', (args, options) => {
      const running = run(join(ansibleBin, 'ansible-playbook'), args, options)
      running.child.stdin!.end()
      return running
    })
    recording.write([['play.yml', playbook, results]])
  })

test.each(['helm3', 'helm4'])(
  'with %s, the modules return the same results as kubernetes.core',
  { timeout: 280_000 },
  async (helm) => {
    const results = await resultsOf(helm, helm, async (args, options) => {
      const program = await startProgram(args, options)
      expect(await program.closed, program.text()).toBe(0)
    })
    expect(results).toEqual(recording.answer('play.yml', playbook))
  },
)
