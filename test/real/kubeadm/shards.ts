import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { openBundle } from '../../../runner/app/shard-job/bundle.js'
import { shardOf } from '../../../runner/engine/shard/split.js'
import { asWords, hostList } from '../../../runner/host-ranges.js'
import { sleep, waitFor } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { Fleet, lightHosts, namespace, type StartedRun } from './fleet.js'

const secrets = {
  given: 'a-value-of-the-command-line',
  vaulted: 'a-value-of-the-vault',
  vault: 'the-vault-password',
}

const project = {
  'site.yaml': `- name: Configure
  hosts: light
  gather_facts: true
  vars_files: [secret.yaml]
  roles: [app]
  tasks:
    - name: Do more on one host
      include_tasks: "tasks/{{ 'more' }}.yaml"
      when: number == 7

- name: Finish
  hosts: light
  gather_facts: false
  tasks:
    - block:
        - name: Wait while the test holds the run
          shell: touch ~/{{ out }}/begun; while [ -e /run/hold ]; do sleep 1; done
        - name: Mark the host
          copy: { src: done.txt, dest: "~/{{ out }}/done" }
      always:
        - name: Clean up
          file: { path: "~/{{ out }}/cleaned", state: touch }
`,
  'done.txt': 'done\n',
  'files/unused.key': 'MARKER',
  'vars/unused.yaml': 'unused: MARKER\n',
  'terraform.tfstate': JSON.stringify({
    ...{ version: 4, lineage: 'a' },
    outputs: { inventory: { value: { light: ['light-1'] } }, password: { value: 'MARKER' } },
  }),
  'partial.yaml': `- hosts: light-1
  gather_facts: false
  tasks:
    - { include_tasks: "tasks/{{ 'more' }}.yaml" }
    - synchronize: { src: "{{ playbook_dir }}/", dest: "~/{{ out }}/", delete: true }
`,
  'tasks/more.yaml': '- { name: Write more, copy: { content: more, dest: "~/{{ out }}/more" } }\n',
  'roles/app/tasks/main.yaml': `- { name: Create the directory, file: { path: "~/{{ out }}", state: directory } }
- { name: Write the settings, template: { src: app.j2, dest: "~/{{ out }}/app.conf", mode: '0600' }, notify: Reload }
- { name: Print a secret, command: "echo {{ given }}", changed_when: false }
`,
  'roles/app/handlers/main.yaml': '- { name: Reload, shell: "echo reloaded >>~/{{ out }}/reloads" }\n',
  'roles/app/templates/app.j2': `{{ ansible_user_id }} {{ given }} {{ vaulted }} of {{ ansible_play_hosts_all | length }}
{% for host in groups.light %}{{ hostvars[host].number }} {% endfor %}
`,
  'secret.yaml': `vaulted: ${secrets.vaulted}\n`,
  password: secrets.vault,
}

const siteArgs = (out: string): string[] => [
  ...['-i', 'hosts.yaml', '-i', 'terraform.tfstate', 'site.yaml', '--vault-password-file=password'],
  ...['-e', `out=${out} given=${secrets.given}`],
]

const kubectl = ({ cluster }: Fleet, words: string) => cluster.kubectl(`--namespace=${namespace} ${words}`)

async function checkNoLeftovers(fleet: Fleet): Promise<void> {
  assert.equal(await kubectl(fleet, 'get jobs,pods,secrets --output=name'), '')
}

const filesOf = (fleet: Fleet, out: string): Promise<string> =>
  fleet.sh(
    `cd /srv && { find light-*/${out} -printf '%p %m %u\\n'; grep -r '' light-*/${out}; } | sed s,/${out},, | sort`,
  )

/** Keeps only the plays, tasks and recap of the output. Removes timings, and per-host lines, whose order varies. */
const normalizeOutput = (output: string): string =>
  output.replace(/^(?:info: the Job| {4}).*\n|,? +[\d.]+ s$/gm, '')

async function checkMatchesUnsharded(fleet: Fleet): Promise<void> {
  const unshardedOutput = await fleet.start(siteArgs('one')).expectExit(0)
  const shardedOutput = await fleet.start([...siteArgs('three'), ...fleet.podOptions(3)]).expectExit(0)
  assert.equal(normalizeOutput(shardedOutput), normalizeOutput(unshardedOutput))
  assert.equal(await filesOf(fleet, 'three'), await filesOf(fleet, 'one'))
  assert.deepEqual(fleet.hostsWithFile('three/done'), lightHosts)
  await checkNoLeftovers(fleet)
}

/** Starts a run in pods and blocks all hosts in the same task until /run/hold is removed. */
async function startBlockedRun(fleet: Fleet, out: string): Promise<StartedRun> {
  await fleet.sh('touch /run/hold')
  const run = fleet.start([...siteArgs(out), ...fleet.podOptions(3)])
  await fleet.waitForFile(`${out}/begun`, run)
  // Simulate `kubectl config use-context` in another terminal.
  writeFileSync(
    fleet.kubeconfig,
    readFileSync(fleet.kubeconfig, 'utf8').replace(/^current-context:.*/m, 'current-context: other'),
  )
  return run
}

async function checkPods(fleet: Fleet, pod: string): Promise<void> {
  const specs = await kubectl(fleet, 'get jobs,pods --output=yaml')
  const logs = await kubectl(fleet, 'logs --selector=tsplay/run --all-containers --tail=-1')
  assert.match(logs, /^tsplay-events /)
  for (const secret of [...Object.values(secrets), readFileSync(fleet.key, 'utf8').split('\n')[2]!])
    assert.ok(!(specs + logs).includes(secret), `a spec or a log has ${secret}`)
  const sent = openBundle(Buffer.from(await kubectl(fleet, 'get secrets -o jsonpath={..bundle}'), 'base64'))
  assert.doesNotMatch(
    JSON.stringify([sent.request, sent.files.map(({ content }) => String(content))]),
    /MARKER/,
  )
  const script = `id -u; for dir in / ${fleet.dir}; do touch $dir/new; done 2>&1; ls ${fleet.dir}`
  const podOutput = await kubectl(fleet, `exec ${pod} --container=tsplay -- sh -c '${script}'`)
  assert.match(
    podOutput,
    /^65532\n(.*Read-only file system\n){2}done.txt\nfiles\nhosts.yaml\nroles\nsecret.yaml\nsite.yaml\ntasks\nvars$/,
  )
}

/** Kills the pod of shard 1 and deletes the pod of shard 2, then reruns their hosts. */
async function checkLostPods(fleet: Fleet): Promise<void> {
  const run = await startBlockedRun(fleet, 'lost')
  const podOf = (shard: number, field: string) =>
    kubectl(
      fleet,
      `get pods -l batch.kubernetes.io/job-completion-index=${shard - 1} -o jsonpath='{.items[*].${field}}'`,
    )
  await checkPods(fleet, await podOf(3, 'metadata.name'))
  const container = (await podOf(1, 'status.containerStatuses[0].containerID')).replace('containerd://', '')
  await fleet.cluster.sh(
    fleet.cluster.agents[0]!,
    `ctr --namespace k8s.io tasks kill --signal KILL ${container}`,
  )
  await kubectl(fleet, `delete pod ${await podOf(2, 'metadata.name')} --wait=false`)
  await eventually(async () => {
    assert.match(run.output(), /shard 1\/3 is lost/)
    assert.equal(await kubectl(fleet, "get jobs -o jsonpath='{.items[0].status.failedIndexes}'"), '0,1')
    assert.match(await kubectl(fleet, 'get events --field-selector=reason=Killing'), /Stopping container/)
  })
  await fleet.sh('rm /run/hold')

  const output = await run.expectExit(2)
  const [first, second, third] = [1, 2, 3].map((shard) =>
    lightHosts.filter((host) => shardOf(host, 3) === shard),
  )
  assert.ok(output.includes(`failed ${hostList(first!, asWords)}  its pod `), output)
  assert.ok(output.includes(`failed ${hostList(second!, asWords)}  its pod was stopped`), output)
  assert.match(output, /ended with exit code 137[\s\S]*--limit @failed\n$/)
  assert.deepEqual(fleet.hostsWithFile('lost/done'), third)
  await checkNoLeftovers(fleet)

  const again = await fleet
    .start([...siteArgs('lost'), ...fleet.podOptions(3), '--limit=@failed'])
    .expectExit(0)
  assert.deepEqual(again.match(/^light-\d+(?= +:)/gm), [...first!, ...second!].sort())
  assert.deepEqual(fleet.hostsWithFile('lost/done'), lightHosts)
}

/** Checks that Ctrl-C lets running tasks and `always` sections finish, and that a second Ctrl-C does not. */
async function checkInterrupt(fleet: Fleet): Promise<void> {
  for (const out of ['once', 'twice']) {
    const run = await startBlockedRun(fleet, out)
    const job = (await kubectl(fleet, 'get jobs --output=name')).replace(/.*\//, '')
    run.interrupt()
    await eventually(async () => {
      const stopped = await kubectl(fleet, 'get events --field-selector=reason=Killing')
      assert.equal(stopped.split(job).length - 1, 3)
    })
    if (out === 'twice') run.interrupt()
    else await fleet.sh('rm /run/hold')
    assert.doesNotMatch(await run.expectExit(130), /is lost/)
    assert.deepEqual(fleet.hostsWithFile(`${out}/done`), [])
    assert.deepEqual(fleet.hostsWithFile(`${out}/cleaned`), out === 'once' ? lightHosts : [])
    await checkNoLeftovers(fleet)
  }
}

/** Checks that `synchronize` with `delete` is refused in a pod that has only part of the project. */
async function checkPartialProject(fleet: Fleet): Promise<void> {
  const run = fleet.start(['-i', 'hosts.yaml', 'partial.yaml', '-e', 'out=one', ...fleet.podOptions(1)])
  assert.match(await run.expectExit(2), /changed light-1[\s\S]*have only a part of .*add --send/)
  assert.deepEqual(fleet.hostsWithFile('one/done'), lightHosts)
}

/** Checks that the bundled playbook and roles in the image make no changes on prepared nodes. */
async function checkShippedPlaybook(fleet: Fleet): Promise<void> {
  const words = [
    '-i',
    fleet.cluster.inventory,
    'prepare.yaml',
    '-e',
    '{airgap_dir: null}',
    ...fleet.podOptions(2),
  ]
  assert.match(await fleet.start(words).expectExit(0), /no changes on 2 hosts/)
}

/** Tests `--on kubernetes` with 30 hosts in 3 shards. */
export async function shards(cluster: Cluster): Promise<void> {
  const fleet = new Fleet(cluster)
  try {
    await fleet.up(project)
    const encrypt = ['vault', 'encrypt', `--vault-password-file=${fleet.dir}/password`]
    await cluster.run([...encrypt, `${fleet.dir}/secret.yaml`])
    for (const part of [
      checkMatchesUnsharded,
      checkPartialProject,
      checkLostPods,
      checkInterrupt,
      checkShippedPlaybook,
    ])
      await part(fleet)
  } finally {
    await fleet.down()
  }
}

/** Kills tsplay while its pod is pending. Kubernetes must delete the Job and the Secret after the (shortened) deadline. */
export async function abandoned(cluster: Cluster): Promise<void> {
  const fleet = new Fleet(cluster)
  try {
    await fleet.up({
      ...project,
      'patch.yaml':
        'spec: { activeDeadlineSeconds: 40, template: { spec: { nodeSelector: { pool: absent } } } }',
    })
    const run = fleet.start([...siteArgs('abandoned'), ...fleet.podOptions(1), '--job-patch=patch.yaml'])
    assert.ok(await waitFor(() => run.output().includes('a pod cannot start yet'), 120_000), run.output())
    run.kill()
    assert.match(await kubectl(fleet, 'get secrets --output=name'), /tsplay-/)
    for (let tries = 0; tries < 30 && (await kubectl(fleet, 'get jobs,secrets --output=name')); tries++)
      await sleep(10_000)
    await checkNoLeftovers(fleet)
  } finally {
    await fleet.down()
  }
}

/** Prepares only the agent, so that cluster.yaml later runs on a mix of prepared and fresh hosts. */
export async function prepare(cluster: Cluster): Promise<void> {
  const [agent = ''] = cluster.agents
  const words = [`--limit=${agent}`, `--shard=${shardOf(agent, 2)}/2`]
  const { changes } = await cluster.report('prepare', ...words)
  assert.deepEqual(new Set(changes.map((change) => change.split(':')[0])), new Set([agent]))
  await cluster.changesNothing('prepare', ...words)
}
