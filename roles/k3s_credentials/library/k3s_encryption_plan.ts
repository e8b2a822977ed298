import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { parseEncryptionStatus, planEncryption } from 'tsplay/roles/lib/k3s/credentials/secrets-encryption.js'

export const k3sEncryptionPlanModule = defineControl({
  name: 'k3s_encryption_plan',
  doc: {
    summary: 'Plan how to encrypt the Secrets of a cluster or rotate the key',
    description:
      'Returns `steps`: commands of `k3s secrets-encrypt`. All servers must restart after each command. Fails if k3s ' +
      'cannot do it; the message names the steps to take first. Changes nothing.',
    examples: [
      '- k3s_encryption_plan: { status: "<%= status.stdout %>", release: v1.34.8+k3s1, enable: true, configured: true }\n  register: plan',
    ],
  },
  args: z.strictObject({
    status: text.describe('The output of `k3s secrets-encrypt status`.'),
    release: text.describe('The k3s release of the servers.'),
    enable: bool.default(false).describe('Encrypt the Secrets if they are not encrypted.'),
    rotate: bool.default(false).describe('Replace the key.'),
    interrupted: bool
      .default(false)
      .describe('Whether an earlier run was interrupted while it enabled encryption.'),
    configured: bool.default(false).describe('Whether the inventory sets `secrets-encryption`.'),
  }),
  readOnly: true,
  run({ status, configured, ...request }) {
    const plan = planEncryption({ ...request, status: parseEncryptionStatus(status), wanted: configured })
    if ('problem' in plan)
      throw new ModuleFailure([plan.problem]).coded('unsupported-change').concluding('Nothing was changed')
    return { fields: { steps: plan.steps } }
  },
})
