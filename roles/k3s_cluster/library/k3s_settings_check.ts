import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { checkConfigFindings } from 'tsplay/roles/lib/k3s/check-config.js'
import { installerProblems, settingsProblems } from 'tsplay/roles/lib/k3s/settings.js'

const texts = z.array(text).default([])

export const k3sSettingsCheckModule = defineControl({
  name: 'k3s_settings_check',
  doc: {
    summary: 'Check the release and the settings of k3s for a host',
    description: 'Returns `problems` and `warnings` for the module `kube_preflight`. Changes nothing.',
    examples: [
      '- k3s_settings_check: { release: v1.37.4+k3s1, files: [audit.yaml] }\n  register: kube_check',
    ],
  },
  args: z.strictObject({
    release: text.nullable().describe('The release to install; null if it is not known.'),
    missing_at: text.nullable().default(null).describe('The URL that does not have the release.'),
    files: texts.describe('The names in `k3s_files`.'),
    installer_variables: texts.describe('The names in `extra_install_envs`.'),
    check_config: text.default('').describe('The output of `k3s check-config`.'),
    runtime_problems: texts.describe('`problems` of `k3s_runtime_check`.'),
    network_problem: text.nullable().default(null).describe('`problem` of `k3s_node_network`.'),
  }),
  readOnly: true,
  run: (given) => ({
    fields: {
      problems: [
        ...given.runtime_problems.map((problem) => `runtime: ${problem}`),
        ...(given.network_problem === null ? [] : [`network: ${given.network_problem}`]),
        ...settingsProblems(given),
        ...installerProblems(given.installer_variables),
      ],
      warnings: checkConfigFindings(given.check_config),
    },
  }),
})
