import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { selinuxFolder } from 'tsplay/roles/lib/k3s/selinux.js'

export const k3sSelinuxRepositoryModule = defineControl({
  name: 'k3s_selinux_repository',
  doc: {
    summary: 'Find the package repository of k3s-selinux for a distribution',
    description: 'Returns `url`, the same as the installer of k3s uses. Changes nothing.',
    examples: ['- k3s_selinux_repository: { os: <%= facts.os %> }\n  register: repository'],
  },
  args: z.strictObject({
    os: z
      .looseObject({
        family: text.describe('Family of the distribution, such as `redhat`.'),
        id: text.describe('`ID` of os-release.'),
        major: text.describe('Major version.'),
        variant: text.default('').describe('`VARIANT_ID` of os-release.'),
      })
      .describe('The fact `os` of the host.'),
  }),
  readOnly: true,
  run: ({ os }) => ({
    fields: { url: `https://rpm.rancher.io/k3s/stable/common/${selinuxFolder(os)}/noarch` },
  }),
})
