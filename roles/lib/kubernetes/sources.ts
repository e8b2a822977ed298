import { type Controller, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { curlOrWget, expandPath, findPath, name, nameList, shellScript, withoutNul } from 'tsplay/kit'
import { apiName } from './args.js'
import { type Client, getKind } from './client.js'
import { type Defaults, readDefinitions } from './definitions.js'
import { type KubeObject, resourceWord } from './manifest.js'

const word = apiName.optional()

/** The arguments that identify the objects of a task. */
export const sourceArgs = {
  definition: withoutNul(z.union([z.string(), z.record(z.string(), z.unknown()), z.array(z.unknown())]))
    .optional()
    .describe('Objects: mappings, or text in YAML.'),
  src: name
    .optional()
    .describe(
      'File with objects on the host, or a URL that the host reads. A relative path is a file of the role or playbook.',
    ),
  api_version: word.describe('API version of objects that do not set one. Default: `v1`.'),
  kind: word.describe('Kind of objects that do not set one.'),
  name: word.describe('Name of objects that do not set one.'),
  namespace: word.describe('Namespace of objects that do not set one.'),
  label_selectors: nameList.default([]).describe('Only objects with these labels, such as `app=web`.'),
}

export const sourceAliases = { resource_definition: 'definition', inline: 'definition' }

type SourceArgs = z.output<z.ZodObject<typeof sourceArgs>>

const isUrl = (src: string): boolean => /^(https?|ftp):\/\//.test(src)

const fileScript = shellScript(
  'read-definition',
  'probe',
  ['path'],
  `${expandPath}${findPath}fs_expand "$path"
if fs_find "$fs_path"; then cat "$fs_path"; else echo '=== absent'; fi`,
)

const urlScript = shellScript(
  'download-definition',
  'probe',
  ['url'],
  curlOrWget({
    curl: 'curl -fsSL --globoff "$url"',
    wget: 'wget -q -O - "$url"',
    neither: "echo 'neither curl nor wget is installed on this host' >&2; exit 1",
  }),
)

/** If `src` is a file on the controller, reads it into `definition`. */
export async function withLocalSource<A extends SourceArgs>(args: A, controller: Controller): Promise<A> {
  if (args.src === undefined || isUrl(args.src) || /^(\/|~\/)/.test(args.src)) return args
  const content = await controller.readFile(controller.find('files', args.src))
  return { ...args, definition: content.toString('utf8') }
}

/** Returns the objects that the task defines, or undefined if `src` does not exist. */
export async function definitionsOf(
  host: ProbeHost,
  args: SourceArgs,
  extraDefaults: Defaults = {},
  where = args.src ?? 'definition',
): Promise<KubeObject[] | undefined> {
  const { definition, src, kind, name, api_version: apiVersion = 'v1' } = args
  const defaults = { apiVersion, kind, name, ...extraDefaults }
  if (definition !== undefined || src === undefined) return readDefinitions(definition ?? {}, where, defaults)
  const script = isUrl(src) ? urlScript({ url: src }, { timeoutMs: 300_000 }) : fileScript({ path: src })
  const { stdout, truncated } = await host.query(script)
  if (truncated) throw new ModuleFailure(`${src} is too large (over ${stdout.length} bytes)`)
  const text = stdout.toString('utf8')
  return text === '=== absent\n' ? undefined : readDefinitions(text, where, defaults)
}

/** Whether the task has no `definition`, `src` or `name`, and therefore selects existing objects by kind. */
export const selectsByKind = ({ definition, src, name }: SourceArgs): boolean =>
  (definition ?? src ?? name) === undefined

/** Lists objects by kind and label selectors, by default in all namespaces. Returns undefined if the kind does not exist. */
export function selectObjects(client: Client, args: SourceArgs): Promise<KubeObject[] | undefined> {
  return getKind(client, [
    resourceWord({ apiVersion: args.api_version ?? 'v1', kind: args.kind! }),
    args.namespace === undefined ? '--all-namespaces' : `--namespace=${args.namespace}`,
    `--selector=${args.label_selectors.join(',')}`,
  ])
}
