import { relative } from 'node:path'
import { pure } from 'tsplay'
import { commandLine, joinWords } from 'tsplay/kit'
import { kubeControllerPath } from 'tsplay/roles/kube_common/functions/paths.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'

const shellWord = (word: string): string => (/^[\w@+=:,./-]+$/.test(word) ? word : joinWords([word]))

/** Returns the commands that show how to use kubectl. If `kubeconfig` is set, the run has already written that file. */
export const kubeAccessCommands = pure((input: { cluster_context: string; kubeconfig?: Text }) => {
  const shown = (path: string) => (path.startsWith(`${process.cwd()}/`) ? relative('.', path) : path)
  const file = input.kubeconfig ? ['--kubeconfig', shown(kubeControllerPath(input.kubeconfig))] : []
  const kubectl = ['kubectl', ...file, '--context', input.cluster_context, 'get', 'nodes']
    .map(shellWord)
    .join(' ')
  return [...(input.kubeconfig ? [] : [commandLine({ command: 'kubeconfig' })]), kubectl].map(
    (line) => `  ${line}`,
  )
})
