import { z } from 'zod'
import type { Secret } from '../../secrets/secret.js'
import { probedLines } from '../files/edit/edit.js'
import { areSameLines, joinLines, withLf } from '../files/edit/lines.js'
import { applyTextFile, planTextFile, type TextFileChanges } from '../files/edit/text-file.js'
import { attributesOf } from '../files/lib/attributes.js'
import { missingOwners } from '../files/lib/missing-owners.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { needsPolicyContext } from '../files/lib/selinux-context.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, defineModule } from '../kit/module.js'
import { attributes, bool, int, name, nameList, path, reveal, secretLine } from '../kit/schema.js'
import { withSection } from './lib/yum-section.js'

const id = name.refine(
  (v) => /^[A-Za-z0-9_][A-Za-z0-9_.:-]*$/.test(v),
  'must be letters, digits, _ . : and -',
)
const cost = int.optional()
const rate = name.optional()

const args = z
  .strictObject({
    name: id.describe('Repository ID.'),
    description: name.optional().describe('Human-readable name. Required with `present`.'),
    state: z.enum(['present', 'absent']).default('present'),
    file: id.optional().describe('File name in `reposdir`, without `.repo`. Default: `name`.'),
    reposdir: path.default('/etc/yum.repos.d'),
    baseurl: nameList.optional(),
    mirrorlist: name.optional(),
    metalink: name.optional(),
    enabled: bool
      .nullable()
      .default(true)
      .transform((v) => v ?? undefined),
    gpgcheck: bool.optional().describe('Verify package signatures.'),
    repo_gpgcheck: bool.optional().describe('Verify the signature of the repository metadata.'),
    gpgkey: nameList.optional().describe('URLs of the signing keys.'),
    gpgcakey: name.optional(),
    exclude: nameList.optional(),
    include: name.optional(),
    includepkgs: nameList.optional(),
    bandwidth: rate,
    throttle: rate.describe('Download limit in bytes per second, or as a percentage of `bandwidth`.'),
    deltarpm_percentage: rate,
    deltarpm_metadata_percentage: rate,
    enablegroups: bool.optional(),
    failovermethod: z.enum(['roundrobin', 'priority']).optional(),
    http_caching: z.enum(['all', 'packages', 'none']).optional(),
    ip_resolve: z
      .union([
        z.enum(['4', '6', 'IPv4', 'IPv6', 'whatever']),
        z.union([z.literal(4), z.literal(6)]).transform(String),
      ])
      .optional(),
    keepalive: bool.optional(),
    keepcache: z
      .union([z.enum(['0', '1']), z.union([z.literal(0), z.literal(1)]).transform(String)])
      .optional(),
    metadata_expire_filter: z
      .enum(['never', 'read-only:past', 'read-only:present', 'read-only:future'])
      .optional(),
    mirrorlist_expire: rate,
    protect: bool.optional(),
    username: secretLine.optional(),
    password: secretLine.optional(),
    proxy_username: secretLine.optional(),
    proxy_password: secretLine.optional(),
    s3_enabled: bool.optional(),
    ssl_check_cert_permissions: bool.optional(),
    ui_repoid_vars: name.optional(),
    priority: cost.describe('Priority. Lower values take precedence.'),
    cost,
    metadata_expire: name.optional(),
    module_hotfixes: bool.optional(),
    proxy: name.optional(),
    skip_if_unavailable: bool.optional(),
    sslverify: bool.optional(),
    sslcacert: path.optional(),
    sslclientcert: path.optional(),
    sslclientkey: path.optional(),
    timeout: cost,
    retries: cost,
    ...attributes,
  })
  .superRefine((value, context) => {
    if (value.state === 'absent') return
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.description === undefined) issue('is required', 'description')
    if (!value.baseurl && !value.mirrorlist && !value.metalink)
      issue('baseurl, mirrorlist or metalink is required', 'baseurl')
  })

type Args = z.output<typeof args>

const nonOptionArgs = new Set([
  'name',
  'description',
  'state',
  'file',
  'reposdir',
  ...Object.keys(attributes),
])

/** Returns the section's options, sorted by name. URL lists have one URL per line. */
function optionsOf(args: Args): readonly (readonly [string, string])[] {
  const given = Object.entries(args).filter(([key, value]) => !nonOptionArgs.has(key) && value !== undefined)
  return [
    ['name', args.description ?? ''] as const,
    ...given.map(([key, value]) => [key, textOf(key, value)] as const),
  ]
    .map(([key, value]) => [key, value] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
}

function textOf(key: string, value: unknown): string {
  if (Array.isArray(value)) return value.join(key === 'baseurl' || key === 'gpgkey' ? '\n' : ' ')
  return typeof value === 'boolean' ? (value ? '1' : '0') : `${reveal(value as string | Secret)}`
}

/** Manages a dnf or yum repository. */
export const yumRepository = defineModule({
  name: 'yum_repository',
  doc: {
    summary: 'Manage dnf and yum repositories',
    description:
      'The section of the repository is replaced. Other sections in the file are kept. A file without sections is ' +
      'removed.',
    examples: [
      '- name: Add the k3s repository\n  yum_repository:\n    name: rancher-k3s-common\n    description: k3s and SELinux\n' +
        '    baseurl: https://rpm.rancher.io/k3s/stable/common/centos/9/noarch\n    gpgcheck: true\n' +
        '    gpgkey: https://rpm.rancher.io/public.key',
    ],
  },
  args,
  ansibleDefaults: { enabled: null },
  aliases: {
    excludepkgs: 'exclude',
    ca_cert: 'sslcacert',
    client_cert: 'sslclientcert',
    client_key: 'sslclientkey',
    validate_certs: 'sslverify',
  },
  probe(host, args: Args): Promise<FileProbeResult> {
    const file = `${args.reposdir.replace(/\/+$/, '')}/${args.file ?? args.name}.repo`
    return probeFile(host, {
      path: file,
      follow: true,
      contentLimit: 1024 * 1024,
      policy: needsPolicyContext(args),
    })
  },
  diff(args, probed): Change<TextFileChanges> | undefined {
    const before = probedLines(probed)
    const after = withSection(before.lines, args.name, args.state === 'present' ? optionsOf(args) : undefined)
    if (args.state === 'absent' && after === before.lines) return undefined
    // Ansible writes LF, and an empty line after the last section.
    const isRewritten = isAnsibleTask(args) && !areSameLines(after, before.lines)
    const text = isRewritten ? withLf(after).replace(/\n+$/, '\n\n') : joinLines(before, after)
    const body = after.some((line) => /^\s*\[/.test(line)) ? text : undefined
    return planTextFile(attributesOf(args), probed, body)
  },
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, _args, { data }) {
    await applyTextFile(host, data)
    return {}
  },
  result: (args, probed) => ({ repo: args.name, state: args.state, dest: probed.path }),
})
