import { defineControl, z } from 'tsplay'
import { withNewServiceKey } from 'tsplay/roles/lib/k3s/credentials/authority.js'

export const k3sServiceKeyModule = defineControl({
  name: 'k3s_service_key',
  doc: {
    summary: 'Create a new signing key for service account tokens',
    description:
      'Returns `text`: the new key, followed by the current keys, so that existing tokens of pods stay valid. ' +
      'Use it with `no_log`.',
    examples: [
      '- k3s_service_key: { present: "<%= service_key.text %>" }\n  no_log: true\n  register: new_service_key',
    ],
  },
  args: z.strictObject({
    present: z.string().describe('The content of the current `server/tls/service.key`.'),
  }),
  readOnly: true,
  run: ({ present }) => ({ fields: { text: withNewServiceKey(present) } }),
})
