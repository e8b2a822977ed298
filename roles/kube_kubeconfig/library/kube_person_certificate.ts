import { createPrivateKey } from 'node:crypto'
import { defineControl, z } from 'tsplay'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import { signCertificate, yearMs } from 'tsplay/roles/lib/pki/sign.js'
import { readSource, signersOf, sourceArgument } from 'tsplay/roles/lib/pki/source.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubePersonCertificate = defineControl({
  name: 'kube_person_certificate',
  doc: {
    summary: 'Sign the certificate of a person with the CA on the controller',
    description:
      'Returns `certificate` in base64. As in a cluster, it is valid for at most a year. Use it with `no_log`.',
    examples: [
      '- kube_person_certificate: { source: "<%= kube_ca_request %>", request: "<%= k3s_person %>", key: "<%= k3s_person_key.key %>" }\n  no_log: true',
    ],
  },
  args: z.strictObject({
    source: sourceArgument,
    request: typed<UserRequest>('The result of `k3s_person_request`.'),
    key: z.string().describe('The key of the person.'),
  }),
  readOnly: true,
  async run({ source, request: { user, groups, seconds }, key }, control) {
    const ca = signersOf(await readSource(source, '', control)).ca!
    const subject = { name: user, groups, usages: ['client' as const] }
    const pem = await signCertificate(
      ca,
      subject,
      createPrivateKey(key),
      Date.now(),
      Math.min(seconds * 1000, yearMs),
    )
    return { fields: { certificate: Buffer.from(pem).toString('base64') } }
  },
})
