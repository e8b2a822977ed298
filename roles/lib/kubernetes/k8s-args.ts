import { z } from 'tsplay'
import { bool, int, name, text, textList, withoutEffect, withoutNul } from 'tsplay/kit'
import { apiName } from './args.js'
import { kubectlArgs } from './connection.js'
import { hiddenFields } from './hidden-fields.js'
import { waitArgs } from './readiness.js'
import { sourceArgs } from './sources.js'
import type { Strategy } from './write.js'

const template = z.union([
  text,
  withoutNul(z.strictObject({ path: text.describe('Path of the template.') })).transform((v) => v.path),
])

export const k8sArgs = z
  .strictObject({
    ...sourceArgs,
    template: z
      .union([template.transform((one) => [one]), z.array(template)])
      .optional()
      .describe('Templates on the controller that contain objects.'),
    generate_name: apiName
      .optional()
      .describe('Prefix of a name that the API server generates. Each run creates an object.'),
    append_hash: bool
      .default(false)
      .describe('Append a hash of `data` to the names of ConfigMaps and Secrets.'),
    delete_all: bool
      .default(false)
      .describe('With `state: absent` and no name: delete all objects of `kind` in `namespace`.'),
    delete_options: z
      .strictObject({
        propagationPolicy: z
          .enum(['Foreground', 'Background', 'Orphan'])
          .optional()
          .describe('When the objects that it owns are deleted. Default: `Background`.'),
        gracePeriodSeconds: int
          .optional()
          .describe('Grace period, instead of the object’s own. 0 deletes at once.'),
      })
      .optional()
      .describe('With `state: absent`: how objects are deleted.'),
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
    ...kubectlArgs,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const sources = (['definition', 'src', 'template'] as const).filter((key) => value[key] !== undefined)
    if (value.apply && value.merge_type.length > 0) issue('cannot be used together with apply', 'merge_type')
    if (sources.length > 1) issue(`cannot be used together with ${sources[0]}`, sources[1]!)
    if (value.name !== undefined && value.generate_name !== undefined)
      issue('cannot be used together with name', 'generate_name')
    if (sources.length > 0) return
    const usesSelector = value.state === 'absent' && (value.delete_all || value.label_selectors.length > 0)
    if ((value.name ?? value.generate_name) === undefined && !usesSelector)
      issue('is required, or src, template or kind and name', 'definition')
    else if (value.kind === undefined) issue('is required without definition, src or template', 'kind')
  })

export type K8sArgs = z.output<typeof k8sArgs>

function deleteOptionsOf({ delete_options: options = {} }: K8sArgs): string[] {
  const { propagationPolicy: policy, gracePeriodSeconds: grace } = options
  return [
    ...(policy === undefined ? [] : [`--cascade=${policy.toLowerCase()}`]),
    ...(grace === undefined ? [] : [`--grace-period=${grace}`]),
    // Without --force, kubectl changes a grace period of 0 to 1.
    ...(grace === 0 ? ['--force'] : []),
  ]
}

/** Returns the strategy for updating or deleting existing objects. */
export function strategyOf(args: K8sArgs): Strategy {
  if (args.state === 'absent') return { verb: 'delete', deleteOptions: deleteOptionsOf(args) }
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
