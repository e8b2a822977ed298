import { defineModule, z } from 'tsplay'
import { outputLines, path, shellScript, text } from 'tsplay/kit'
import { settingChanges } from 'tsplay/roles/lib/kubeadm/setting-changes.js'

const args = z.strictObject({
  files: z
    .array(z.strictObject({ dest: path, content: text }))
    .describe('The files that the inventory gives the node.'),
})

const script = shellScript(
  'kubeadm-settings',
  'probe',
  [],
  `cd /etc/kubernetes/tsplay 2>/dev/null || exit 0
for file in /etc/systemd/system/kubelet.service.d/20-tsplay.conf "$PWD"/init.yaml "$PWD"/kubelet/50-tsplay.conf "$PWD"/patches/*; do
  [ ! -f "$file" ] || printf '%s %s\\n' "$file" "$(base64 <"$file" | tr -d '\\n')"
done`,
)

export const kubeadmSettingChanges = defineModule({
  name: 'kubeadm_setting_changes',
  doc: {
    summary: 'Compare the settings that tsplay has written on a node with those of the inventory',
    description:
      'Returns `settings` for `kube_plan_step`, with secrets masked; none if tsplay has not configured the node. Changes nothing.',
    examples: ['- kubeadm_setting_changes: { files: <%= kubeadm_config_files %> }\n  register: compared'],
  },
  args,
  async probe(host): Promise<ReadonlyMap<string, string>> {
    const files = outputLines((await host.query(script({}))).stdout).map((line) => line.split(' '))
    return new Map(files.map(([name, encoded = '']) => [name!, Buffer.from(encoded, 'base64').toString()]))
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: ({ files }, present) => ({
    settings:
      present.size === 0
        ? []
        : settingChanges(present, new Map(files.map(({ dest, content }) => [dest, content]))),
  }),
})
