import { globSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'

const root = resolve(import.meta.dirname, '../../../..')
const read = (path: string): string => readFileSync(resolve(root, path), 'utf8')
const filesOf = (...patterns: string[]): string[] => globSync(patterns, { cwd: root }).sort()

/** The task files that start kubectl themselves, with the reason. */
const tasks = {
  'roles/k3s_service/tasks/binary/nft.yaml': 'it makes k3s unpack its programs, and calls no API',
  'roles/k3s_service/tasks/binary/unpack.yaml': 'it makes k3s unpack its programs, and calls no API',
}

/** The scripts that call the API on a host, with the reason. */
const scripts = {
  'roles/lib/kubernetes/client.ts': 'it is the client',
  'roles/lib/kubernetes/args.ts': 'it has the shell functions of the client',
  'roles/lib/kubernetes/access.ts': 'it finds the kubectl of a host for the client',
  'roles/lib/kubernetes/node-apply.ts': 'the server uncordons the nodes if the controller dies',
  'roles/kube_common/library/k8s_wait.ts': 'the server watches a node, and ends the watch at the first match',
  'roles/lib/k3s/cluster-scripts.ts': 'a watchdog on the server ends a request that waits for a lost quorum',
  'roles/lib/kubeadm/members.ts': 'kubectl stands in for curl, and asks etcd',
  'roles/lib/kubeadm/step-functions.ts': 'these are steps of kubeadm',
  'roles/kubeadm_backup/files/scheduled.sh': 'a timer runs it',
  'roles/kubeadm_node/files/configure.sh': 'it is a step of kubeadm',
  'roles/kubeadm_node/files/probes.sh': 'it is a step of kubeadm',
  'roles/kubeadm_node/files/upgrade.sh': 'it is a step of kubeadm',
  'roles/kubeadm_node/files/init.sh': 'it is a step of kubeadm',
  'roles/kubeadm_node/files/restart-kubelet.sh': 'it is a step of kubeadm',
  'roles/kubeadm_cluster/files/adopt.sh': 'it is a step of kubeadm',
  'roles/kubeadm_backup/files/save.sh': 'it is a step of kubeadm',
}

/** Returns the arguments of all tasks that run a command or a script. */
function commandsIn(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, each]) =>
    ['command', 'shell', 'raw', 'script', 'inspect'].includes(key) ? [each] : commandsIn(each),
  )
}

/** Expressions may contain characters that end a plain scalar in a flow collection. */
const withoutTags = (text: string): string => text.replace(/<%.*?%>/gs, (tag) => tag.replace(/\W+/g, '-'))

it('no task spells a kubectl command', () => {
  const found = filesOf('roles/*/{tasks,handlers}/**/*.yaml', 'playbooks/**/*.yaml').filter(
    (path) =>
      read(path).includes('kubectl') &&
      /kubectl/.test(JSON.stringify(commandsIn(parse(withoutTags(read(path)), { merge: true })))),
  )
  expect(found).toEqual(Object.keys(tasks).sort())
})

it('no variable builds a kubectl command', () => {
  const spreading = filesOf('roles/**/*.yaml', 'playbooks/**/*.yaml').filter((path) =>
    /\.\.\.[\w.[\]]*kubectl|kubectl\w* *%> +[a-z]/.test(read(path)),
  )
  // The script of a timer gets the command that starts kubectl.
  expect(spreading).toEqual(['roles/kubeadm_backup/vars/main/main.yaml'])
})

const verbs = 'get|create|apply|patch|delete|label|annotate|cordon|uncordon|drain|wait|exec|logs|scale'
const inScript = new RegExp(
  String.raw`^[^#\n]*(\b(kubectl|kube)|"\$@")( "?-\S+( [^-\s]\S*)?)* (${verbs})\b|\$kubectl\b`,
  'm',
)
const inModule = /\$\{(kubectl|retry)Function\}|\$kubectl\b|\bkubectl "\$@"|^kube\(\)/m

it('only the listed scripts call the API', () => {
  const found = [
    ...filesOf('roles/**/*.{sh,ejs}').filter((path) => inScript.test(read(path))),
    ...filesOf('roles/**/*.ts').filter((path) => inModule.test(read(path))),
  ]
  expect(found.sort()).toEqual(Object.keys(scripts).sort())
})
