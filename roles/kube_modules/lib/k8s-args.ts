import { z } from 'tsplay'
import { bool, name, path, text, textList, withoutEffect, withoutNul } from 'tsplay/kit'
import { apiName } from './args.js'
import { connectionArgs } from './connection.js'
import { hiddenFields } from './hidden-fields.js'
import { waitArgs } from './readiness.js'
import type { Strategy } from './write.js'

const word = apiName.optional()

export const k8sArgs = z
  .strictObject({
    definition: withoutNul(z.union([z.string(), z.record(z.string(), z.unknown()), z.array(z.unknown())]))
      .optional()
      .describe('Objects: mappings, or text in YAML.'),
    src: path.optional().describe('File with objects on the host.'),
    template: z
      .union([
        text,
        withoutNul(z.strictObject({ path: text.describe('Path of the template.') })).transform((v) => v.path),
      ])
      .optional()
      .describe('Template on the controller that contains objects.'),
    api_version: word.describe('API version of objects that do not set one. Default: `v1`.'),
    kind: word.describe('Kind of objects that do not set one.'),
    name: word.describe('Name of objects that do not set one.'),
    namespace: word.describe('Namespace of objects that do not set one.'),
    state: z
      .enum(['present', 'absent', 'patched'])
      .default('present')
      .describe('`patched` changes existing objects only.'),
    apply: bool
      .optional()
      .describe(
        'Work as `kubectl apply`: also remove the fields that were applied before and are no longer given.',
      ),
    force: bool.default(false).describe('Replace an existing object as a whole. `apply` takes precedence.'),
    merge_type: textList
      .refine(
        (types) => types.every((type) => type === 'strategic-merge' || type === 'merge'),
        'must be strategic-merge or merge',
      )
      .default([])
      .describe(
        'Types of patch to try, in this order. Default: `strategic-merge`, then `merge`, which replaces lists.',
      ),
    server_side_apply: z
      .strictObject({
        field_manager: name.optional().describe('Owner of the fields. Default: `kubectl`.'),
        force_conflicts: bool
          .optional()
          .describe('Take over fields of other owners. Default: only without `field_manager`.'),
      })
      .optional()
      .describe('Let the server merge the fields. Implies `apply`.'),
    validate: z
      .strictObject({
        fail_on_error: bool.default(true).describe('With `false`, an unknown field is only a warning.'),
        strict: bool.default(true).describe('The same as `fail_on_error`.'),
        ...withoutEffect('version'),
      })
      .optional()
      .describe('How the API server validates the objects.'),
    continue_on_error: bool
      .default(false)
      .describe('Do not fail if an object cannot be written; its result has `error`.'),
    hidden_fields: hiddenFields,
    ...waitArgs,
    ...connectionArgs,
    ...withoutEffect('persist_config'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const sources = (['definition', 'src', 'template'] as const).filter((key) => value[key] !== undefined)
    if (value.apply && value.merge_type.length > 0) issue('cannot be used together with apply', 'merge_type')
    if (sources.length > 1) issue(`cannot be used together with ${sources[0]}`, sources[1]!)
    if (sources.length === 0 && value.name === undefined)
      issue('is required, or src, template or kind and name', 'definition')
    if (sources.length === 0 && value.name !== undefined && value.kind === undefined)
      issue('is required with name', 'kind')
  })

export type K8sArgs = z.output<typeof k8sArgs>

/** How a task writes existing objects. */
export function strategyOf(args: K8sArgs): Strategy {
  if (args.state === 'absent') return { verb: 'delete' }
  const { server_side_apply: server, validate, merge_type: types } = args
  const lenient = validate !== undefined && !(validate.fail_on_error && validate.strict)
  const serverSide = server && {
    manager: server.field_manager,
    force: server.force_conflicts ?? server.field_manager === undefined,
  }
  if (args.apply ?? serverSide) return { verb: 'apply', lenient, serverSide }
  if (args.force) return { verb: 'replace', lenient }
  return {
    verb: 'patch',
    lenient,
    patchTypes: types.length > 0 ? types.map((type) => type.replace('-merge', '')) : undefined,
  }
}
