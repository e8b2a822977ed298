import { ModuleFailure, type ProbeHost } from 'tsplay'
import { type Completed, joinWords, outputFields, outputText, readJson, shellScript } from 'tsplay/kit'
import { type Access, accessVars, hostKubectlFunction, noAccess } from './access.js'
import { retryFunction } from './args.js'
import { isInvalid, isSameObject, type KubeObject, resourceWord, withoutSecretData } from './manifest.js'

/** kubectl on a host. */
export interface Client {
  readonly host: ProbeHost
  /** The command, as a line of sh. */
  readonly kubectl: string
  /** For the command `host_kubectl`. */
  readonly access?: Access
  /** Time limit of one request, in seconds. */
  readonly timeout: number
}

// Indentation is most of kubectl's JSON, and the output of a script is limited.
const script = shellScript(
  'run-kubectl',
  'apply',
  [...accessVars, 'kubectl', 'words'],
  `${hostKubectlFunction}${retryFunction}input=$(cat) || exit 1
# shellcheck disable=SC2317 # retry calls it
send() {
  printf '%s\\n' "$input" 2>/dev/null | eval "$kubectl $words"
}
status=0
output=$(retry send) || status=$?
printf '%s\\n' "$output" | sed 's/^ *//' || exit 1
exit "$status"`,
)

/** Runs kubectl with objects on its standard input. Any exit code is returned. */
export function runKubectl(
  { host, kubectl, access = noAccess, timeout }: Client,
  words: readonly string[],
  objects: readonly object[] = [],
): Promise<Completed> {
  const readOnly = words[0] === 'get' || words.includes('--dry-run=server')
  const limit = readOnly ? [`--request-timeout=${Math.ceil(timeout)}s`] : []
  // Not as a List: kubectl would download the whole OpenAPI schema to validate that itself.
  const stdin = objects.map((object) => JSON.stringify(object)).join('\n')
  const use = { stdin, timeoutMs: (timeout * (objects.length + 1) + 60) * 1000 }
  return host.run({
    ...script({ ...access, kubectl, words: joinWords([...words, ...limit]) }, use),
    repeatable: readOnly,
  })
}

/** kubectl's errors quote patches, so the data of the Secrets among `objects` is masked. */
export function kubectlFailure(
  verb: string,
  completed: Completed,
  objects: readonly KubeObject[] = [],
): ModuleFailure {
  const stderr = withoutSecretData(outputText(completed.stderr), objects)
  return new ModuleFailure(`kubectl ${verb} failed: ${stderr || `exit code ${completed.code}`}`, {
    ...outputFields({
      ...completed,
      stderr: Buffer.from(stderr),
      ...(verb === 'get' && { stdout: Buffer.alloc(0) }),
    }),
    invalid: isInvalid(stderr),
  })
}

/** The objects that kubectl printed with `-o json`. */
export function printedObjects({ stdout, truncated }: Completed): KubeObject[] {
  if (truncated)
    throw new ModuleFailure(`kubectl printed too much (over ${stdout.length} bytes): select fewer objects`)
  const text = outputText(stdout)
  if (text === '') return []
  const printed = readJson('kubectl', text) as KubeObject
  return printed.kind === 'List' ? ((printed.items ?? []) as KubeObject[]) : [printed]
}

/** `kubectl get` for one kind. Returns undefined if the cluster does not have the kind. */
export async function getKind(client: Client, words: readonly string[]): Promise<KubeObject[] | undefined> {
  const completed = await runKubectl(client, ['get', ...words, '-o', 'json'])
  if (completed.code === 0) return printedObjects(completed)
  if (completed.stderr.includes("the server doesn't have a resource type")) return undefined
  throw kubectlFailure('get', completed)
}

/** The arguments of kubectl that select one object. */
export const objectWords = (object: KubeObject): string[] => [
  resourceWord(object),
  object.metadata.name,
  `--namespace=${object.metadata.namespace ?? 'default'}`,
]

/** The live state of each object, read by one kubectl; undefined for those that do not exist. */
export async function getObjects(
  client: Client,
  objects: readonly KubeObject[],
): Promise<(KubeObject | undefined)[]> {
  if (objects.length === 0) return []
  const names = objects.map(({ apiVersion, kind, metadata: { name, namespace } }) => ({
    apiVersion,
    kind,
    metadata: { name, namespace },
  }))
  const completed = await runKubectl(client, ['get', '-f', '-', '--ignore-not-found', '-o', 'json'], names)
  if (completed.truncated && objects.length > 1) {
    const half = objects.length >> 1
    return [
      ...(await getObjects(client, objects.slice(0, half))),
      ...(await getObjects(client, objects.slice(half))),
    ]
  }
  if (completed.code === 0) {
    const found = printedObjects(completed)
    return objects.map((object) => found.find((live) => isSameObject(object, live)))
  }
  const unknown = objects.filter(({ kind, apiVersion }) =>
    completed.stderr.includes(`no matches for kind "${kind}" in version "${apiVersion}"`),
  )
  if (unknown.length === 0) throw kubectlFailure('get', completed)
  const known = await getObjects(
    client,
    objects.filter((object) => !unknown.includes(object)),
  )
  const all: (KubeObject | undefined)[] = []
  for (const object of objects)
    all.push(unknown.includes(object) ? await getByShortName(client, object) : known.shift())
  return all
}

/** A task may name a kind by its plural or without its group, which only kubectl's command line resolves. */
async function getByShortName(client: Client, object: KubeObject): Promise<KubeObject | undefined> {
  if (object.apiVersion.includes('/') && /^[A-Z]/.test(object.kind)) return undefined
  return (await getKind(client, [...objectWords(object), '--ignore-not-found']))?.[0]
}
