import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text, textList } from 'tsplay/kit'
import { optionProblems, userRequest } from 'tsplay/roles/lib/access/user/request.js'

export const k3sPersonRequestModule = defineControl({
  name: 'k3s_person_request',
  doc: {
    summary: 'Check the options for the kubeconfig of a person',
    description: 'Returns them as `request`, which is null without `user`. Changes nothing.',
    examples: ['- k3s_person_request: { user: alice, role: edit, namespace: shop }\n  register: checked'],
  },
  args: z.strictObject({
    user: text.nullable().default(null).describe('Name of the user.'),
    user_groups: textList.nullable().default(null).describe('Groups in the certificate.'),
    lifetime: text
      .nullable()
      .default(null)
      .describe('Lifetime of the certificate, such as 10m, 8h or 90d. Default: 30d.'),
    role: text.nullable().default(null).describe('The ClusterRole to bind.'),
    namespace: text.nullable().default(null).describe('Where the role applies.'),
    all_namespaces: bool.nullable().default(null).describe('The role applies in all namespaces.'),
    revoke: bool.nullable().default(null).describe('Delete the bindings of the user.'),
  }),
  readOnly: true,
  run(options) {
    const problems = optionProblems(options)
    if (problems.length > 0) throw new ModuleFailure(problems).coded('wrong-option')
    return { fields: { request: userRequest(options) } }
  },
})
