import { createPrivateKey } from 'node:crypto'
import { defineModule, z } from 'tsplay'
import { seconds, text } from 'tsplay/kit'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import { create, remove } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { find } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { mustKubectl, requestLimit } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { signingRequest } from 'tsplay/roles/lib/pki/sign.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

const resource = 'certificatesigningrequests'

async function requestOf({ id, user, groups, seconds }: UserRequest, key: string): Promise<object> {
  const pem = await signingRequest({ name: user, groups }, createPrivateKey(key))
  return {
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
}

export const kubePersonSigning = defineModule({
  name: 'kube_person_signing',
  doc: {
    summary: 'Let the cluster sign the certificate of a person',
    description:
      'Runs on a server, which gets only the request: the key stays on the controller. Returns `certificate`, which is null if ' +
      'the cluster has not signed it in time.',
    examples: [
      '- kube_person_signing: { request: "<%= k3s_person %>", key: "<%= k3s_person_key.key %>", kubectl: <%= kube_kubectl %> }',
    ],
  },
  args: z.strictObject({
    request: typed<UserRequest>('The result of `k3s_person_request`.'),
    key: text.describe('The key of the person.'),
    wait: seconds.default(60).describe('How long to wait for the certificate, in seconds.'),
    ...apiArgs,
  }),
  probe: async () => ({}),
  diff: ({ request }) => ({
    summary: [`sign a certificate for ${request.user}`],
    content: request,
    data: undefined,
  }),
  async apply(host, args) {
    const client = clientFor(host, args)
    const [name = ''] = await create(client, [await requestOf(args.request, args.key)])
    try {
      await mustKubectl(client, ['certificate', 'approve', name, requestLimit(client)])
      const read = async () => (await find(client, resource, name))?.status?.certificate ?? null
      return { certificate: await poll(host, { wait_timeout: args.wait, wait_sleep: 1 }, read, Boolean) }
    } finally {
      await remove(client, resource, { names: [name] })
    }
  },
})
