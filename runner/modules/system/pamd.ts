import { z } from 'zod'
import { missingFile, planEdit, probedLines, probeEdit } from '../files/edit/edit.js'
import { applyFile } from '../files/lib/apply.js'
import { inTaskOf } from '../kit/ansible-task.js'
import { ModuleFailure } from '../kit/module.js'
import { bool, name, path, textList } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { editPam, type PamEdit, pamTypes } from './lib/pam.js'

const type = z.enum(pamTypes)
const control = name.refine((v) => /^(\[[^\]]+\]|[^\s[\]]+)$/.test(v), 'must be one word, or words in [ ]')
const modulePath = name.refine((v) => /^\S+$/.test(v), 'must have no spaces')

const args = z
  .strictObject({
    name: name
      .refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.@-]*$/.test(v), 'is not the name of a PAM service')
      .describe('PAM service: a file in `path`, such as `sshd`.'),
    type: type.describe('Type of the rule.'),
    control: control.describe('Control of the rule, such as `required` or `[success=1 default=ignore]`.'),
    module_path: modulePath.describe('Module of the rule, such as `pam_unix.so`.'),
    state: z
      .enum(['updated', 'before', 'after', 'absent', 'args_present', 'args_absent'])
      .default('updated')
      .describe(
        '`updated`: change the rule to the `new_*` values and `module_arguments`. `before`, `after`: insert a new rule ' +
          'next to it. `absent`: remove it. `args_present`, `args_absent`: add or remove `module_arguments`.',
      ),
    new_type: type.optional().describe('New type.'),
    new_control: control.optional().describe('New control.'),
    new_module_path: modulePath.optional().describe('New module.'),
    module_arguments: textList.optional().describe('Arguments of the module.'),
    path: path.default('/etc/pam.d').describe('Directory of the PAM services.'),
    backup: bool.default(false).describe('Keep a copy of the previous file.'),
  })
  .superRefine((value, context) => {
    const requireArg = (key: keyof typeof value) => {
      if (value[key] === undefined)
        context.addIssue({ code: 'custom', message: `is required with state: ${value.state}`, path: [key] })
    }
    if (value.state === 'before' || value.state === 'after')
      for (const key of ['new_type', 'new_control', 'new_module_path'] as const) requireArg(key)
    if (value.state === 'args_present' || value.state === 'args_absent') requireArg('module_arguments')
  })

type Args = z.output<typeof args>

const fileOf = ({ path, name }: Args) => `${path.replace(/\/+$/, '')}/${name}`

function editOf(args: Args): PamEdit {
  const rule = { type: args.type, control: args.control, module: args.module_path }
  const wanted = { type: args.new_type, control: args.new_control, module: args.new_module_path }
  return { state: args.state, rule, wanted, arguments: args.module_arguments }
}

/** Manages PAM rules. */
export const pamd = editsSharedFile({
  name: 'pamd',
  doc: {
    summary: 'Change rules in /etc/pam.d',
    description:
      'All rules with this type, control and module are changed. Other lines are kept as they are.',
    examples: [
      '- name: Disable the message of the day\n  pamd: { name: sshd, type: session, control: optional, module_path: pam_motd.so, state: absent }',
      '- name: Require a group for su\n  pamd:\n    name: su\n    type: auth\n    control: sufficient\n    module_path: pam_rootok.so\n' +
        '    state: after\n    new_type: auth\n    new_control: required\n    new_module_path: pam_wheel.so',
    ],
  },
  args,
  canPrefetch: true,
  probe: (host, args: Args) => probeEdit(host, { path: fileOf(args), backup: args.backup }),
  diff(args, probed) {
    if (probed.file.kind === 'absent') return missingFile(fileOf(args), `change ${fileOf(args)}`)
    const before = probedLines(probed)
    return planEdit(
      inTaskOf(args, { backup: args.backup }),
      probed,
      before,
      editPam(before.lines, editOf(args)),
    )
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`the PAM service ${fileOf(args)} does not exist`)
    const saved = await applyFile(host, data)
    return 'backup_file' in saved ? { backupdest: saved.backup_file } : {}
  },
  result: () => ({ backupdest: '' }),
})
