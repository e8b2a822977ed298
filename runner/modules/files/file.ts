import { defineModule } from '../kit/module.js'
import { missingOwners } from './lib/missing-owners.js'
import { directoryPathsWritten, pathsRead } from './lib/other-files.js'
import { applyPath, type PathChanges } from './lib/path-apply.js'
import { type FileArgs, fileArgs, specOf } from './path/args.js'
import { planPath } from './path/plan.js'
import { type PathState, probeFilePath } from './path/probe.js'
import { ansibleDiff, changesUndescribedTarget, probedFields } from './path/result.js'

/** Manages directories, links, ownership and modes. */
export const file = defineModule({
  name: 'file',
  doc: {
    summary: 'Create directories and links, set attributes, or remove files',
    examples: [
      '- name: Create the data directory\n  file: { path: /var/lib/rancher, state: directory, mode: "0755" }',
      '- name: Link kubectl to k3s\n  file: { src: /usr/local/bin/k3s, path: /usr/local/bin/kubectl, state: link }',
      '- name: Remove the old configuration\n  file: { path: /etc/rancher/old.yaml, state: absent }',
    ],
  },
  args: fileArgs,
  ansibleDefaults: { follow: true },
  sourceOnHost: ({ state }) => (state === 'hard' ? 'path' : 'text'),
  canPrefetch: true,
  probe: (host, args: FileArgs): Promise<PathState> => probeFilePath(host, specOf(args)),
  diff(args, state) {
    const change = planPath(specOf(args), state)
    if (!change) return undefined
    const keepsProbedFields = changesUndescribedTarget(args, state, change.data)
    return { ...change, data: { ...change.data, keepsProbedFields } }
  },
  filesRead: (state) => pathsRead(state),
  filesWritten: ({ data }) => directoryPathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, _args, { data }) {
    const fields = await applyPath(host, data satisfies PathChanges)
    return data.keepsProbedFields ? {} : fields
  },
  result: probedFields,
  ansibleDiff,
})
