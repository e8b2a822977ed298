import { createPrivateKey } from 'node:crypto'
import { defineControl, z } from 'tsplay'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import { signingRequest } from 'tsplay/roles/lib/pki/sign.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubePersonSigningRequest = defineControl({
  name: 'kube_person_signing_request',
  doc: {
    summary: 'Build the request by which a cluster signs the certificate of a person',
    description: 'Returns the CertificateSigningRequest in `object`. Use it with `no_log`.',
    examples: [
      '- kube_person_signing_request: { request: "<%= k3s_person %>", key: "<%= k3s_person_key.key %>" }\n  no_log: true',
    ],
  },
  args: z.strictObject({
    request: typed<UserRequest>('The result of `k3s_person_request`.'),
    key: z.string().describe('The key of the person.'),
  }),
  readOnly: true,
  async run({ request: { id, user, groups, seconds }, key }) {
    const pem = await signingRequest({ name: user, groups }, createPrivateKey(key))
    const object = {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata: { generateName: `${id}-` },
      spec: {
        request: Buffer.from(pem).toString('base64'),
        signerName: 'kubernetes.io/kube-apiserver-client',
        expirationSeconds: seconds,
        usages: ['digital signature', 'client auth'],
      },
    }
    return { fields: { object } }
  },
})
