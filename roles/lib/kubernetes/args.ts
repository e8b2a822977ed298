import { joinWords, name, splitShellWords, text } from 'tsplay/kit'

/** A node name. k3s derives it from the hostname by converting that to lower case. */
export const nodeName = name
  .transform((v) => v.toLowerCase())
  .refine((v) => /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(v), 'is not the name of a node')

/** A Kubernetes object name, kind or API version. */
export const apiName = name.refine((v) => /^[A-Za-z0-9][A-Za-z0-9./:-]*$/.test(v), 'is not a Kubernetes name')

/** The `kubectl` argument: the command that runs kubectl on the host. */
export const kubectl = text
  .refine((v) => v.trim() !== '' && !/["'\\]/.test(v), 'must be a command without quotes')
  .default('/usr/local/bin/k3s kubectl')
  .describe('Command that runs kubectl on the host of the task, which must be a server.')

/** Quotes the kubectl command for `eval`. */
export const kubectlLine = (command: string) => joinWords(splitShellWords(command))

/** Defines `kube`, which runs the `$kubectl` command with the given arguments and an empty stdin. */
export const kubectlFunction = `kube() {
  eval "$kubectl \\"\\$@\\" </dev/null"
}
`

/**
 * Defines `retry COMMAND…`, which tries an API call up to ten times while etcd elects a leader. An election takes a few seconds
 * after a server leaves or restarts. A failing command must not write to stdout.
 */
export const retryFunction = `retry() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    rc=0
    { cmd_output=$("$@" 2>&1 >&3 3>&-) || rc=$?; } 3>&1
    [ "$rc" != 0 ] || break
    case $cmd_output in
      *'etcdserver: leader changed'* | *'etcdserver: no leader'* | *'etcdserver: request timed out'*) sleep 1 ;;
      *) break ;;
    esac
  done
  [ -z "$cmd_output" ] || printf '%s\\n' "$cmd_output" >&2
  return "$rc"
}
`
