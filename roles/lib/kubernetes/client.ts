import { gunzipSync } from 'node:zlib'
import { ModuleFailure, type ProbeHost } from 'tsplay'
import { type Completed, joinWords, outputFields, outputText, readJson, shellScript } from 'tsplay/kit'
import { type Access, accessVars, hostKubectlFunction, noAccess } from './access.js'
import { kubectlFunction, retryFunction } from './args.js'
import {
  isInvalid,
  isSameObject,
  jsonOf,
  type KubeObject,
  referenceTo,
  resourceWord,
  withoutSecretData,
} from './manifest.js'

/** The settings for running kubectl on a host. */
export interface Client {
  readonly host: ProbeHost
  /** The kubectl command, quoted for the shell. */
  readonly kubectl: string
  /** Connection settings, used if the command is `host_kubectl`. */
  readonly access?: Access
  /** Timeout per request, in seconds. */
  readonly timeout: number
}

// The script strips indentation, which makes up most of kubectl's JSON, because script output has a size limit.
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

export const requestLimit = ({ timeout }: Client): string => `--request-timeout=${Math.ceil(timeout)}s`

/** Runs kubectl with the objects on stdin. Does not throw on a non-zero exit code. */
export function runKubectl(
  client: Client,
  words: readonly string[],
  objects: readonly object[] = [],
): Promise<Completed> {
  const { host, kubectl, access = noAccess, timeout } = client
  const readOnly = ['get', 'logs', 'api-resources'].includes(words[0]!) || words.includes('--dry-run=server')
  const limit = readOnly ? [requestLimit(client)] : []
  // Send separate documents. To validate a List, kubectl would download the whole OpenAPI schema.
  const stdin = objects.map((object) => jsonOf(object)).join('\n')
  const use = { stdin, timeoutMs: (timeout * (objects.length + 1) + 60) * 1000 }
  return host.run({
    ...script({ ...access, kubectl, words: joinWords([...words, ...limit]) }, use),
    repeatable: readOnly,
  })
}

/** Builds the error for a failed kubectl call. Masks the data of Secrets in `objects`, because kubectl's errors quote patches. */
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

/** Runs kubectl as `runKubectl` does. @throws ModuleFailure on a non-zero exit code */
export async function mustKubectl(
  client: Client,
  words: readonly string[],
  objects: readonly object[] = [],
): Promise<Completed> {
  const completed = await runKubectl(client, words, objects)
  if (completed.code !== 0) throw kubectlFailure(words[0]!, completed)
  return completed
}

// The answer is compressed, because script output has a size limit.
const pathScript = shellScript(
  'read-api-path',
  'probe',
  ['kubectl', 'path', 'limit'],
  `# shellcheck disable=SC2317 # retry calls it
${kubectlFunction}${retryFunction}{ status=$({ { retry kube get --raw "$path" "$limit" 4>&- 5>&-; echo "$?" >&4; } | gzip -1 >&5; } 4>&1) || exit 1; } 5>&1
exit "$status"`,
)

export const maxAnswerBytes = 500_000_000

/** Unpacks the output of a script that has passed it through gzip. @throws ModuleFailure if it was cut */
export function unpacked({ stdout, truncated }: Completed): Buffer {
  if (truncated) throw tooMuch(stdout)
  try {
    return gunzipSync(stdout, { maxOutputLength: maxAnswerBytes })
  } catch (error) {
    throw new ModuleFailure(`the answer of kubectl cannot be unpacked: ${(error as Error).message}`)
  }
}

/** Reads a path of the API, on a server. @throws ModuleFailure */
export async function readPath(client: Client, path: string): Promise<Buffer> {
  const values = { kubectl: client.kubectl, path, limit: requestLimit(client) }
  const completed = await client.host.run(pathScript(values, { timeoutMs: (client.timeout * 2 + 30) * 1000 }))
  if (completed.code !== 0) throw kubectlFailure('get', completed)
  return unpacked(completed)
}

const tooMuch = (stdout: Buffer): ModuleFailure =>
  new ModuleFailure(`kubectl printed too much (over ${stdout.length} bytes): select fewer objects`)

/** Parses the objects that kubectl printed with `-o json`. */
export function printedObjects({ stdout, truncated }: Completed): KubeObject[] {
  if (truncated) throw tooMuch(stdout)
  const text = outputText(stdout)
  if (text === '') return []
  const printed = readJson('kubectl', text) as KubeObject
  return printed.kind === 'List' ? ((printed.items ?? []) as KubeObject[]) : [printed]
}

/** Runs `kubectl get` for one kind. Returns undefined if the kind does not exist in the cluster. */
export async function getKind<T = KubeObject>(
  client: Client,
  words: readonly string[],
): Promise<T[] | undefined> {
  const completed = await runKubectl(client, ['get', ...words, '-o', 'json'])
  if (completed.code === 0) return printedObjects(completed) as T[]
  if (completed.stderr.includes("the server doesn't have a resource type")) return undefined
  throw kubectlFailure('get', completed)
}

/** Reads those of the objects that exist, with the managers of their fields. Each is named as `KIND/NAME`. */
export const getManaged = async <T>(
  client: Client,
  namespace: string,
  objects: readonly string[],
): Promise<T[]> =>
  (await getKind<T>(client, [
    ...objects,
    `--namespace=${namespace}`,
    '--ignore-not-found',
    '--show-managed-fields',
  ])) ?? []

/** Returns the kubectl arguments that select one object. */
export const objectWords = (object: KubeObject): string[] => [
  resourceWord(object),
  object.metadata.name,
  `--namespace=${object.metadata.namespace ?? 'default'}`,
]

/** Reads the live state of the objects in one kubectl call if possible. The entry for a missing object is undefined. */
export async function getObjects(
  client: Client,
  objects: readonly KubeObject[],
): Promise<(KubeObject | undefined)[]> {
  if (objects.length === 0) return []
  const names = objects.map(referenceTo)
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

/** Reads an object whose kind is given as a plural or without its group. kubectl resolves those only on the command line. */
async function getByShortName(client: Client, object: KubeObject): Promise<KubeObject | undefined> {
  if (object.apiVersion.includes('/') && /^[A-Z]/.test(object.kind)) return undefined
  return (await getKind(client, [...objectWords(object), '--ignore-not-found']))?.[0]
}
