import { z } from 'tsplay'
import { bool, int, name, nameList, text, withoutEffect, withoutNul } from 'tsplay/kit'
import { releaseArgs } from './helm-client.js'

const duration = text
  .refine((v) => /^(\d+(\.\d+)?(h|ms?|s))*(\d+)?$/.test(v) && v !== '', 'must be a duration: 5m')
  .transform((v) => (/\d$/.test(v) ? `${v}s` : v))

const operand = name.refine((v) => !v.startsWith('-'), 'must not begin with a dash')

const setValue = z.strictObject({
  value: text.describe('`key=value`, as for `helm --set`.'),
  value_type: z
    .enum(['raw', 'string', 'json', 'file'])
    .default('raw')
    .describe('How helm reads the value. `file` names a file on the host.'),
})

export const helmArgs = z
  .strictObject({
    ...releaseArgs,
    release_state: z
      .enum(['present', 'absent'])
      .default('present')
      .describe('`present` installs or upgrades it, `absent` uninstalls it.'),
    chart_ref: operand.optional().describe('Chart: `repository/chart`, a URL, or a path on the host.'),
    chart_repo_url: name
      .refine((v) => URL.canParse(v), 'must be a URL')
      .optional()
      .describe('URL of the repository of the chart.'),
    chart_version: operand.optional().describe('Version of the chart, or a range. Default: the newest.'),
    release_values: withoutNul(z.record(z.string(), z.unknown()))
      .default({})
      .describe('Values of the chart. They override those of `values_files`.'),
    values_files: nameList.default([]).describe('Files on the host, or URLs, with values.'),
    set_values: z.array(setValue).default([]).describe('Single values. They override all others.'),
    reset_values: bool
      .default(true)
      .describe('Discard the values of the release. With `false`, a task without values keeps them.'),
    reuse_values: bool
      .default(false)
      .describe('With `reset_values: false`: merge the values of the task into those of the release.'),
    reset_then_reuse_values: bool
      .default(false)
      .describe('As `reuse_values`, but with the defaults of the new chart.'),
    create_namespace: bool.default(false).describe('Create the namespace.'),
    wait: bool.default(false).describe('Wait until the release is ready.'),
    timeout: duration.optional().describe('Time limit of helm, such as `10m`.'),
    atomic: bool.default(false).describe('Undo an upgrade that fails.'),
    force: bool
      .default(false)
      .describe('Replace objects that cannot be changed. Each run upgrades the release.'),
    force_conflicts: bool
      .default(false)
      .describe('With Helm 4: overwrite fields that another manager has changed. Helm 3 always does.'),
    take_ownership: bool.default(false).describe('Adopt objects that exist and belong to no release.'),
    disable_hook: bool.default(false).describe('Run no hooks.'),
    skip_crds: bool.default(false).describe('Install no custom resource definitions.'),
    skip_schema_validation: bool.default(false).describe('Do not check values by the schema of the chart.'),
    post_renderer: operand
      .optional()
      .describe('Program that edits the rendered objects. For Helm 4, the name of a plugin.'),
    dependency_update: bool.default(false).describe('Update the charts that the chart needs.'),
    update_repo_cache: bool.default(false).describe('Run `helm repo update` first.'),
    insecure_skip_tls_verify: bool
      .default(false)
      .describe('Do not verify the TLS certificate of the server of the chart.'),
    plain_http: bool.default(false).describe('Reach an OCI registry without TLS.'),
    purge: bool.default(true).describe('With `absent`: also remove the release history.'),
    history_max: int.optional().describe('Number of revisions to keep.'),
    ...withoutEffect('replace'),
  })
  .superRefine((value, context) => {
    if (value.release_state === 'present' && value.chart_ref === undefined)
      context.addIssue({ code: 'custom', message: 'is required', path: ['chart_ref'] })
  })

export type HelmArgs = z.output<typeof helmArgs>

/** Converts values to command-line options. `true` becomes a flag without a value; `false` and undefined are omitted. */
const options = (values: Readonly<Record<string, string | number | boolean | undefined>>): string[] =>
  Object.entries(values).flatMap(([option, value]) => {
    if (value === undefined || value === false) return []
    return value === true ? [`--${option}`] : [`--${option}`, `${value}`]
  })

/** Returns the helm options that locate the chart. */
export const chartOptions = (args: HelmArgs): string[] =>
  options({
    repo: args.chart_repo_url,
    version: args.chart_version,
    'insecure-skip-tls-verify': args.insecure_skip_tls_verify,
    'plain-http': args.plain_http,
  })

/** Returns the helm options for chart values. They must follow those for `values_files`. `release_values` is read from stdin. */
export const valueOptions = (args: HelmArgs): string[] => [
  ...options({
    'reset-values': args.reset_values,
    'reuse-values': args.reuse_values,
    'reset-then-reuse-values': args.reset_then_reuse_values,
    values: Object.keys(args.release_values).length > 0 && '-',
  }),
  ...args.set_values.flatMap(({ value, value_type: type }) => [
    type === 'raw' ? '--set' : `--set-${type}`,
    value,
  ]),
]

const runOptions = (args: HelmArgs): string[] =>
  options({ wait: args.wait, timeout: args.timeout, 'no-hooks': args.disable_hook })

export const uninstallOptions = (args: HelmArgs): string[] => [
  ...options({ 'keep-history': !args.purge }),
  ...runOptions(args),
]

export const upgradeOptions = (args: HelmArgs): string[] => [
  ...chartOptions(args),
  ...valueOptions(args),
  ...runOptions(args),
  ...options({
    'create-namespace': args.create_namespace,
    atomic: args.atomic,
    'take-ownership': args.take_ownership,
    'skip-crds': args.skip_crds,
    'skip-schema-validation': args.skip_schema_validation,
    'post-renderer': args.post_renderer,
    'dependency-update': args.dependency_update,
    'history-max': args.history_max,
  }),
]
