import { joinWords, name, splitShellWords, text } from 'tsplay/kit'

/** The name of a node. k3s makes it of the host's name, in lower case. */
export const nodeName = name
  .transform((v) => v.toLowerCase())
  .refine((v) => /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(v), 'is not the name of a node')

/** A name, kind or version of the API. */
export const apiName = name.refine((v) => /^[A-Za-z0-9][A-Za-z0-9./:-]*$/.test(v), 'is not a Kubernetes name')

/** How kubectl is run on the host. */
export const kubectl = text
  .refine((v) => v.trim() !== '' && !/["'\\]/.test(v), 'must be a command without quotes')
  .default('/usr/local/bin/k3s kubectl')
  .describe('Command that runs kubectl on the host of the task, which must be a server.')

/** The words of the kubectl command, for `eval`. */
export const kubectlLine = (command: string) => joinWords(splitShellWords(command))

/** `kubectl` with the words given; every request is bounded. */
export const kubectlFunction = `kube() {
  eval "$kubectl \\"\\$@\\" </dev/null"
}
`

/**
 * `retry COMMAND…` runs a command that asks the API, up to ten times while etcd elects a leader: that takes some seconds after a server
 * has left or restarted. The command must print nothing before it fails.
 */
export const retryFunction = `retry() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    rc=0
    { said=$("$@" 2>&1 >&3 3>&-) || rc=$?; } 3>&1
    [ "$rc" != 0 ] || break
    case $said in
      *'etcdserver: leader changed'* | *'etcdserver: no leader'* | *'etcdserver: request timed out'*) sleep 1 ;;
      *) break ;;
    esac
  done
  [ -z "$said" ] || printf '%s\\n' "$said" >&2
  return "$rc"
}
`
