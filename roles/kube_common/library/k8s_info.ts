import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { nameList, type ResultFields } from 'tsplay/kit'
import { apiName } from 'tsplay/roles/lib/kubernetes/args.js'
import { getKind } from 'tsplay/roles/lib/kubernetes/client.js'
import { clientOf, kindAliases, kubectlArgs } from 'tsplay/roles/lib/kubernetes/connection.js'
import { hiddenFields, hideFields } from 'tsplay/roles/lib/kubernetes/hidden-fields.js'
import { type KubeObject, resourceWord } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { isReady, poll, waitArgs } from 'tsplay/roles/lib/kubernetes/readiness.js'

const args = z.strictObject({
  kind: apiName.describe('Kind of the objects.'),
  api_version: apiName.default('v1').describe('API version of the kind.'),
  name: apiName.optional().describe('Name of one object.'),
  namespace: apiName.optional().describe('Namespace. Default: all, or with `name` that of the context.'),
  label_selectors: nameList.default([]).describe('Return only objects with these labels, such as `app=web`.'),
  field_selectors: nameList
    .default([])
    .describe('Return only objects with these fields, such as `status.phase=Running`.'),
  ...kubectlArgs,
  hidden_fields: hiddenFields,
  ...waitArgs,
})

type Args = z.output<typeof args>

/** The matching objects, or undefined if the kind does not exist in the cluster. */
type QueryResult = readonly KubeObject[] | undefined

function read(host: ProbeHost, args: Args): Promise<QueryResult> {
  const { name, namespace, label_selectors: labels, field_selectors: fields } = args
  const words = [resourceWord({ apiVersion: args.api_version, kind: args.kind })]
  if (namespace !== undefined) words.push('-n', namespace)
  else if (name === undefined) words.push('--all-namespaces')
  if (name !== undefined && labels.length + fields.length === 0) words.push('--ignore-not-found', name)
  else {
    const selected = name === undefined ? fields : [...fields, `metadata.name=${name}`]
    if (labels.length > 0) words.push(`--selector=${labels.join(',')}`)
    if (selected.length > 0) words.push(`--field-selector=${selected.join(',')}`)
  }
  return getKind(clientOf(host, args), words)
}

const areReady = (args: Args, found: QueryResult = []): boolean =>
  found.length > 0 && found.every((one) => isReady(one, args.wait_condition))

const subjectOf = ({ kind, name = 'objects' }: Args): string => `${kind} ${name}`

const fieldsOf = (args: Args, found: QueryResult): ResultFields => ({
  resources: (found ?? []).map((one) => hideFields(one, args.hidden_fields)),
  api_found: found !== undefined,
  ...(found === undefined && { msg: `the cluster has no kind ${args.kind} in ${args.api_version}` }),
})

export const k8sInfo = defineModule({
  name: 'k8s_info',
  doc: {
    summary: 'Read Kubernetes objects',
    description:
      'Runs the `kubectl` of the host, or the one in k3s. Returns the objects as `resources`. `wait` fails if an object is not ready ' +
      'in time. If none appears in time, `resources` is empty and the task does not fail.',
    examples: [
      '- name: Read the running pods\n  k8s_info: { kind: Pod, namespace: shop, field_selectors: status.phase=Running }\n  register: pods',
    ],
  },
  args,
  aliases: kindAliases,
  neverChanges: true,
  canOverlap: true,
  probe: read,
  diff: (args, found) =>
    args.wait && !areReady(args, found)
      ? { summary: [`wait for ${subjectOf(args)}`], waits: true, data: undefined }
      : undefined,
  async apply(host, args) {
    const found = await poll(
      host,
      args,
      () => read(host, args),
      (objects) => areReady(args, objects),
    )
    if (areReady(args, found)) return fieldsOf(args, found)
    const timeoutText = `waited ${args.wait_timeout} s for ${subjectOf(args)}`
    if (!found?.length) return { msg: `${timeoutText}; none exists`, ...fieldsOf(args, found) }
    const pending = found.filter((one) => !isReady(one, args.wait_condition)).map((one) => one.metadata.name)
    throw new ModuleFailure(`${timeoutText}; not ready: ${pending.join(', ')}`, fieldsOf(args, found))
  },
  result: fieldsOf,
})
