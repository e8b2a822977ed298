import { defineModule } from 'tsplay'
import { template } from 'tsplay/kit'

const {
  apply: _apply,
  filesWritten: _written,
  findMissing: _missing,
  ansibleDefaults: _defaults,
  ...reading
} = template

export const k3sFileState = defineModule({
  ...reading,
  name: 'k3s_file_state',
  doc: {
    summary: 'Compare a file on the host with a template',
    description:
      'Takes the arguments of `template`. Returns `differs`: `content`, `attributes`, or null if `template` would change nothing. Changes nothing.',
    examples: [
      '- k3s_file_state: { src: config.yaml.ejs, dest: /etc/rancher/k3s/config.yaml }\n  register: found',
    ],
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result(args, state) {
    const kind = template.diff(args, state)?.data.kind
    return { differs: kind === undefined ? null : kind === 'write' ? 'content' : kind }
  },
})
